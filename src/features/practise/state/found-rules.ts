import { mergeLists, persistedWork } from '#page/store/persisted-work.ts';

/** The names of the broken rules that the user has identified in the lab. */
export const labRulesFoundByUser = persistedWork<readonly string[]>('lab', {
  read: (text) => text?.split(',').filter(Boolean) ?? [],
  write: String,
  merge: mergeLists,
});
