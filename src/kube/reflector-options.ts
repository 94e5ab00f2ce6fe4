/** How a reflector is set up. */
import type { Log } from '../log.ts';
import type { Selection } from './client.ts';
import type { ReflectorEvent } from './object-copy.ts';
import type { KubeObject } from './resource.ts';

/** Settings of a reflector. */
export interface ReflectorOptions<T extends KubeObject> extends Selection {
  /** Called for each change, in the server's order, with the object's key. If it throws, the reflector stops and reports it through `onError`. */
  readonly onEvent: (event: ReflectorEvent<T>, key: string) => void;
  /** Called when the copy is complete: after the first list and after each later one. It is told whether the copy was doubtful. */
  readonly onResync?: ((wasDoubtful: boolean) => void) | undefined;
  /**
   * Called when a handler throws an error. The copy and the state of the handler may then differ, so the process should end.
   * Without this callback the error is thrown where nothing catches it, which ends the process too.
   */
  readonly onError?: ((error: unknown) => void) | undefined;
  /** Trims an object before it is kept; `managedFields` are gone already. Must keep name, namespace, uid and resourceVersion. */
  readonly project?: ((object: T) => T) | undefined;
  /** What the copy holds of an object that `onEvent` was told of whole; the object itself when absent. Must keep the same. */
  readonly remember?: ((object: T) => T) | undefined;
  /** Milliseconds without a byte after which a watch is opened again. Default 4 min; bookmarks come every minute. */
  readonly staleAfterMs?: number | undefined;
  /** Objects in one page when WatchList is not available. Default 500. */
  readonly pageSize?: number | undefined;
  /** Never use WatchList, always list and then watch. */
  readonly listOnly?: boolean | undefined;
  /**
   * The server may not know the kind, for example because its CustomResourceDefinition is not installed. Then the copy is complete and empty, and the
   * server is asked again after a pause of up to 45 s. (A server that has not read its definitions yet answers 503, not 404.)
   */
  readonly optional?: boolean | undefined;
  readonly log?: Log | undefined;
}
