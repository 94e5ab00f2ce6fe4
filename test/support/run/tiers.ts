// What a test file needs, and which command runs it. Its folders alone decide that; docs/contribute/testing.md has the same table for people.

/** The folders of test/ whose files the runner starts, from the cheapest to the most expensive. */
export const tiers = ['unit', 'integration', 'e2e', 'kubernetes', 'kernel', 'servers', 'neighbours'] as const;

export type Tier = (typeof tiers)[number];

/** Folders of test/ that have a make target of their own, which starts mocha directly. */
export const standaloneTiers = ['endurance', 'lifecycle', 'release'] as const;

/** The tier of a path in the repository, or `undefined` if the runner does not start that file. */
export const tierOf = (path: string): Tier | undefined => tiers.find((tier) => path.startsWith(`test/${tier}/`));

const isBelow = (path: string, folder: string): boolean => path.includes(`/${folder}/`);

/** Whether a file starts a cluster and sends packets. */
export const isEndToEnd = (path: string): boolean => tierOf(path) !== 'unit' && tierOf(path) !== 'integration';

/** Whether a file starts a control plane, and nodes with a kubelet and containerd. */
export const needsRealNodes = (path: string): boolean =>
  isEndToEnd(path) && (isBelow(path, 'kubernetes') || tierOf(path) === 'neighbours');

/** Whether "make test-neighbours" runs a file. The tenant that Helm installs is part of "make test" too. */
export const testsNeighbour = (path: string): boolean =>
  tierOf(path) === 'neighbours' || path === 'test/kubernetes/helm-tenant.test.ts';

/** Whether a file needs the kernel's datapath. */
export const needsKernelDatapath = (path: string): boolean =>
  tierOf(path) === 'kernel' || (tierOf(path) === 'neighbours' && isBelow(path, 'kernel'));

/** Whether a file measures rates, and so needs the machine to itself. */
export const runsAlone = (path: string): boolean => isBelow(path, 'alone');

/** Whether "make test" runs a file that FILES does not name. */
export const isInGate = (path: string): boolean =>
  !isBelow(path, 'extended') && tierOf(path) !== 'servers' && tierOf(path) !== 'neighbours';

/** Whether a file is repeated on the other versions of OVN, in "make test" or, if `full`, in "make test-all". */
export const runsOnEveryOvn = (path: string, full: boolean): boolean =>
  tierOf(path) === 'e2e' && !runsAlone(path) && (full || isBelow(path, 'every-ovn'));
