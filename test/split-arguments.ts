/** Splits a command line of the manual as a shell would, removing its quotes. */
export const splitArguments = (line: string): string[] =>
  [...line.matchAll(/'([^']*)'|"([^"]*)"|\S+/g)].map(
    ([all, singleQuoted, doubleQuoted]) => singleQuoted ?? doubleQuoted ?? all,
  );
