/** S1 takes x=8 in the minority, S3 commits x=9 in its place, and S1 answers a local read with 7. Then x=8 is replaced. */
export const STALE_READ =
  'reads=local&do=set-x-1@210ms,set-y-2@300ms,set-x-7@441ms,partition-S1-S2/S3-S4-S5@673ms,set-x-8-at-S1@674ms,' +
  'set-x-9-at-S3@882ms,get-x-at-S1@1185ms,heal@1224ms';
