/** What can be wrong with a program. Each `{placeholder}` stands for a piece of code or a number. */
export const MESSAGES = {
  // Reading
  empty: 'The code has no handlers. Start from Raft’s code, and change its lines.',
  tooManyLines: 'The code has more than {limit} lines. Remove some.',
  lineTooLong: 'This line has more than {limit} characters. Split it into several statements.',
  tooManyTokens: 'This line has more than {limit} names, numbers and signs. Split it into several statements.',
  tooDeep: 'This is nested more than {limit} levels deep. Move a part into a function or a variable.',
  tooManyVariables: 'The code declares more than {limit} variables. Remove some.',
  indentation:
    'The indentation does not match the lines above. Indent only after a colon, and do not mix tabs and spaces.',
  unexpected: '“{found}” does not fit here. Remove it, or check what comes before it.',
  expected: '“{expected}” is missing here.',
  expectedName: 'A name is missing here.',
  expectedValue: 'A value is missing here.',
  unsupported: 'The language does not have {found}. Write {instead} instead.',
  string: 'The language has no strings. Write names such as leader without quotes, and start a comment with #.',
  sameLine: 'Put what follows the colon on a line of its own, and indent it.',
  noEffect: 'This line does nothing. Assign a value with =, or call a function with ().',
  notAssignable: 'Only a variable or one of its elements can be assigned.',
  topLevel: 'Only “on”, “def”, “declare” or a new constant can start an unindented line. Indent this line.',
  nestedDefinition: 'A line with “on”, “def” or “declare” must not be indented.',
  declaration: 'Declare one variable with its first value, such as count = 0 or sent[peer] = 0.',
  strayElse: 'This line needs an “if” above it, with the same indentation.',
  outsideLoop: '“{name}” works only inside a loop.',
  number: '“{found}” is not a valid number. Write up to 15 digits, and up to 3 more after the point.',
  dash: '“{found}” is a typographic dash. Type a minus sign (-) instead.',
  controlCharacter: 'Here is an invisible control character ({found}), as in a terminal’s colour codes. Remove it.',
  semicolon: 'A semicolon cannot join statements. Put each on a line of its own.',
  backslash: 'A backslash cannot continue a line. Put the expression in parentheses instead.',
  lineNumbers: 'The code was pasted with its line numbers. Remove them.',
  diff: 'This is a diff. Paste the whole program, without + and - before its lines.',
  outsideFence: 'This text is outside the ``` block. Remove it, or start it with #.',
  openDocstring: 'This docstring never ends. Close it with {expected}.',
  keywordOrder: 'This argument needs a name, because the one before it has one.',
  defaultValue: 'A parameter cannot have a default value. Pass {name} in every call.',
  setOperator: '“{found}” works only on two sets. Join conditions with “and” or “or”.',
  logAsList:
    'The log is not a list, and counts from 1. Instead of log[…], + or a loop over it, use log.at(index), log.termAt(index), log.from(index), log.append(entry) or log.deleteFrom(index).',
  noClasses:
    'The language has no classes, decorators or self. Put variables under “declare”, and write unindented “on” handlers and “def” functions.',
  noObjects: 'There is no object “{object}”. Write {member} without “{object}.”.',
  inlineAssignment: 'The language does not have :=. Assign with =, on a line of its own.',
  noImports: 'The language has no imports. Remove this line; “declare provided” lists what you can use.',
  noExceptions:
    'The language has no exceptions, so no “{found}”. Check with “if” first, or stop the server with “assert”.',
  noThreads: 'The language has no “{found}”. Remove it: handlers run one at a time, and need no locks.',
  noPrint: 'The language has no “{found}”. Remove it: the debugger shows the values of each line.',
  noClock: 'A server has no clock to read or wait for. Use electionTimer.start(ms) or heartbeatTimer.start(ms).',

  // Names
  unknownName: 'Unknown name “{name}”. Assign it first, or declare it under “declare volatile”.',
  unknownFunction: 'Unknown function “{name}”. Define it with “def”, or see “declare provided”.',
  misspelt: 'Unknown name “{name}”. Did you mean {closest}?',
  notAmong: 'Unknown name “{name}”. Use one of these: {names}.',
  notProvided: '“{name}” is not provided. Declare it under “declare volatile”, or define it with “def”.',
  notCalled: '{name} is a function. Call it with {name}(…).',
  duplicate: 'The name “{name}” is already taken. Choose another one.',
  arguments: 'The values do not match. The form is {signature}.',
  notPersistent: 'disk.write takes one value for each variable under “declare persistent”: {names}.',
  shared:
    '{name} is copied when it is assigned or passed, so only one copy would change. Change the original, or copy it with list(…), set(…) or a comprehension.',
  unused: '“{name}” is never read, and is lost when the function ends.',
  unusedMisspelt: '“{name}” is never read. Did you mean {closest}?',
  undeclared: '“{name}” is one of Raft’s variables. Declare it under “declare”, or choose another name.',
  replyMessage: '{found} cannot be called. To answer a request, write {signature}.',
  temporary: '{name} would change only a copy here. Use it on a variable or an element, such as table[key].',
  missingName: 'Declare “{name}”. The picture and the checks read that name.',
  otherName: 'Rename “{found}” to “{name}”. The picture and the checks read that name.',
  maybeProvided:
    'If “{name}” was not assigned above, this reads the provided {name}. Assign it in every case, or rename it.',
  notHandler: 'Nothing calls {name}. To handle the event, write “on {handler}” instead of “def {name}”.',
  unreachable: 'This line never runs, because of the “{found}” above it. Move it up, or check its indentation.',
  replyFields: 'This reply to {handler} would crash the server. Write {signature}.',
  replyIndex:
    'This reply would crash the server. Write reply(term, success, index), where index is prevLogIndex + len(entries) on success, and otherwise prevLogIndex.',
  copiedValue:
    'This changes only {name}, because a value is copied when it is assigned or returned. In Python, {other} would change too. Keep the value in one variable, or assign it again after the change.',
  copiedArgument:
    'This changes only this function’s copy of {name}. In Python, the caller’s value would change too. Return {name}, and assign the result.',
  repeatedList:
    'Multiplying a list would crash the server. Write {table} for one value per server, or {list} for a list.',
  numericRole: 'A role is not a number. Write follower, candidate or leader, which are provided.',
  numericVote: 'votedFor holds a server, not a number. Write none for “no vote”.',
  negativeCounter: '{name} cannot be negative. Start it at 0: terms and log entries count from 1.',
  hidesRole: 'The variable “{name}” hides the role {name}. Rename the variable, for example to {name}Id.',

  // Running
  unassigned: '{name} has no value yet.',
  operands: '{operation} cannot be computed.',
  notNumber: '{name} must be a number, but it is {value}.',
  notInteger: '{name} must be a whole number, but it is {value}.',
  tooSmall: '{name} must be at least {limit}, but it is {value}.',
  beyondLog: '{name} is {value}, but the log ends at index {limit}.',
  tooLarge: '{name} must be at most {limit}, but it is {value}.',
  notBoolean: '{name} must be true or false, but it is {value}.',
  notServer: '{name} must be a server, but it is {value}.',
  notClient: '{name} must be a client, but it is {value}.',
  notList: '{name} must be a list, but it is {value}.',
  notLike: '{name} must be a value such as {example}, but it is {value}.',
  noField: '{value} has no field “{name}”.',
  noElement: '{value} has no element {key}.',
  noEntry: 'The log has no entry {index}.',
  overflow: '{operation} is out of range. Numbers must stay within ±{limit}.',
  notKey: '{value} cannot be a key or a member of a set. Use a number, a server, a client or a short tuple of them.',
  changesTuple: 'Nothing in the tuple {value} can be changed. Use a list instead.',
  wrongReceiver: '{name} does not work on {value}. Start with a value such as {example}.',
  unpacking: '{value} cannot be unpacked into {count} variables.',
  assertion: 'The assertion does not hold.',
  nestedCollection:
    'A list, tuple, set or table cannot hold logs, snapshots or messages. One that is inside another can have up to {limit} items in all.',
  noRequest: 'This event is not a request from a server, so there is nothing to reply to.',
  sendsToItself: 'A server cannot send a message to itself.',
  tooManySteps: 'The event took more than {limit} steps. A loop may never end.',
  tooManyCalls: 'Calls are nested more than {limit} deep. A function may call itself forever.',
  tooManyItems: 'A list, tuple, set or table has grown beyond {limit} items.',
  tooManyMessages: 'The event sent more than {limit} messages.',
  tooManyWrites: 'The event wrote to disk more than {limit} times.',
} as const;

export type ProblemKind = keyof typeof MESSAGES;
export type ProblemValues = Readonly<Record<string, string | number>>;

/** A place in a program's text. Lines and columns start at 1. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

export interface CodeProblem extends Position {
  readonly kind: ProblemKind;
  readonly values: ProblemValues;
  /** In English. Other languages are built from `kind` and `values`. */
  readonly message: string;
}

/** `--strict` accepts these warnings, because it has accepted programs that get them. Every new warning belongs here. */
const NOTE_KINDS: readonly ProblemKind[] = [
  'copiedValue',
  'copiedArgument',
  'repeatedList',
  'numericRole',
  'numericVote',
  'negativeCounter',
  'hidesRole',
];

/** Separates the warnings that the command line prints as notes. */
export function splitWarnings<P extends { readonly kind: string }>(all: readonly P[]): { warnings: P[]; notes: P[] } {
  const isNote = ({ kind }: P): boolean => NOTE_KINDS.some((noteKind) => noteKind === kind);
  return { warnings: all.filter((problem) => !isNote(problem)), notes: all.filter(isNote) };
}

export function createProblem(kind: ProblemKind, values: ProblemValues, { line, column }: Position): CodeProblem {
  const message = MESSAGES[kind].replace(/\{(\w+)\}/g, (_, name: string) => String(values[name]));
  return { kind, values, message, line, column };
}

/** A mistake in a program. It never leaves this layer, whose entry points return problems. */
export class CodeError extends Error {
  private readonly kind: ProblemKind;
  private readonly values: ProblemValues;
  private readonly position: Position | undefined;

  constructor(kind: ProblemKind, values: ProblemValues = {}, position?: Position) {
    super(`${kind} ${JSON.stringify({ values, position })}`);
    this.kind = kind;
    this.values = values;
    this.position = position;
  }

  /** `line` is the place of an error that does not know its own. */
  toProblem(line: number): CodeProblem {
    return createProblem(this.kind, this.values, this.position ?? { line, column: 1 });
  }
}
