/** All are checked before anything is graded. */
export const GRADING_LIMITS = {
  /** Both of files and of the rows that they give. */
  rows: 20_000,
  /** Of a list or of a student's file. */
  fileBytes: 64_000_000,
  /** Both of all chosen files, and of what their archives unpack to. */
  totalBytes: 500_000_000,
} as const;
