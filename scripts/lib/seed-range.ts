/** Parses the value of `--seeds`, and exits with a message if it is not a range. */
export function parseSeedRange(text: string): { readonly first: number; readonly last: number } {
  const range = /^(\d+)\.\.(\d+)$/.exec(text);
  if (range === null) {
    console.error(`--seeds ${text}: write a range of seeds, such as --seeds 1..1000`);
    process.exit(2);
  }
  return { first: Number(range[1]), last: Number(range[2]) };
}
