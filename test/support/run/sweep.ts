// Removes test beds. Without an argument ("make sweep"): every one whose owner is gone, also those kept on purpose. "crashed" ("make
// setup"): only those that a crash left behind, and says nothing when there are none. "demo" ("make demo-down"): only the demo.
import { Bed } from '../bed/bed.ts';

const choice = process.argv[2];
const removed = await Bed.sweep(
  choice === undefined ? 'everything' : choice === 'crashed' ? choice : { label: choice },
);
if (removed.length > 0) console.log(`removed test beds: ${removed.join(', ')}`);
else if (choice !== 'crashed') console.log('no such test bed is left');
