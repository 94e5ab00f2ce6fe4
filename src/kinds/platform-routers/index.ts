import type { ReadOnlyKind } from '../kind.ts';
import { northbound } from './northbound.ts';

/** The default Vpc's side of `platformAccess`, which all tenants share. */
export const platformRouters: ReadOnlyKind = { name: 'PlatformRouters', northbound };
