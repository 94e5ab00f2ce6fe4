// Loaded by .mocharc.json: PATIENCE also lengthens mocha's time-outs, whichever test or hook set them. Mocha has no option for that.
import Mocha from 'mocha';
import { patient } from '../../../tools/patience.ts';

const { prototype } = Mocha.Runnable;
const { timeout } = prototype;

// Without an argument the method tells the time-out, and mocha sets its timer by that.
prototype.timeout = function (this: Mocha.Runnable, ...args: [] | [string | number]) {
  return args.length === 0 ? patient(Reflect.apply(timeout, this, [])) : timeout.call(this, args[0]);
} as typeof timeout;

// A test that returns without a promise has not hung, yet mocha fails it afterwards if it took long. No test asserts a time.
Mocha.Test.prototype.run = function (this: Mocha.Test, done: Mocha.Done) {
  const body = this.fn as ((this: Mocha.Context) => unknown) | undefined;
  if (body !== undefined && !this.async)
    this.fn = function (this: Mocha.Context) {
      const result = body.call(this);
      if (result === undefined) this.timeout(0);
      return result;
    };
  prototype.run.call(this, done);
};
