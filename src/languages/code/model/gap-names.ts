/** What the listing has no lines for, in English. The page's texts and the problems of a scenario file share these. */

export const GAP_NAMES = {
  otherProgram: 'other protocols or programs',
  hiddenRules: 'hidden rules',
  serverSwitches: 'a single server’s switches',
  membership: 'membership changes',
  snapshots: 'snapshots',
  transfer: 'leadership transfers',
  directReads: 'reads that bypass the log',
  overrides: 'overridden decisions',
};

export const NAMED_GAPS = {
  switch: (name: string): string => name,
  brokenRule: (name: string): string => `the broken rule ${name}`,
  customRule: (name: string): string => `the custom rule “${name}”`,
};
