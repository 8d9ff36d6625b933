import {
  EditorState,
  type Extension,
  type Line,
  type StateCommand,
  type Transaction,
  type TransactionSpec,
} from '@codemirror/state';
import { keymap } from '@codemirror/view';

/** Indents as a Python editor does. It reads rows, since a half-typed program does not parse. */

const OPENS_BLOCK = /^[^#]*:\s*(#|$)/;
const ENDS_BLOCK = /^\s*(return|break|continue|pass)\b/;
const CONTINUES_ROW = /[,([{\\]\s*$/;
/** Captures the indentation of the first row below a top-level header. */
const FIRST_BODY_ROW = /^\w.*:.*\n+([ \t]+)\S/gm;
const DEFAULT_STEP = '  ';

function getIndent(row: string): string {
  return row.replace(/\S.*/, '');
}

/** Lists the rows with code above a line, the nearest first. */
function listRowsAbove(state: EditorState, line: Line): string[] {
  return state
    .sliceDoc(0, line.from)
    .split('\n')
    .filter((row) => /^\s*[^\s#]/.test(row))
    .reverse();
}

/** Returns one level of indentation as the line's function has it, or else the function before. */
function findStep(state: EditorState, line: Line): string {
  const bodies = state.sliceDoc(0, line.to).matchAll(FIRST_BODY_ROW);
  return [...bodies].at(-1)?.[1] ?? /^([ \t]+)\S/m.exec(state.sliceDoc())?.[1] ?? DEFAULT_STEP;
}

/** Like `findStep`, but ignores the lines that are being shifted, whose indentation would change the next step. */
function findShiftStep(state: EditorState, first: Line, last: Line): string {
  const bodies = [...state.sliceDoc().matchAll(FIRST_BODY_ROW)];
  const getEnd = (body: RegExpExecArray): number => body.index + body[0].length;
  const above = bodies.findLast((body) => getEnd(body) < first.from);
  const below = bodies.find((body) => getEnd(body) > last.to);
  return (above ?? below)?.[1] ?? DEFAULT_STEP;
}

function findOuterIndent(state: EditorState, line: Line): string {
  const { length } = getIndent(line.text);
  return (
    listRowsAbove(state, line)
      .map(getIndent)
      .find((indent) => indent.length < length) ?? ''
  );
}

const insertIndentedLine: StateCommand = ({ state, dispatch }) => {
  const { from } = state.selection.main;
  const line = state.doc.lineAt(from);
  const before = state.sliceDoc(line.from, from);

  let indent = getIndent(before);
  if (OPENS_BLOCK.test(before)) indent += findStep(state, line);
  else if (ENDS_BLOCK.test(before) && !CONTINUES_ROW.test(before)) indent = findOuterIndent(state, line);

  dispatch(state.update(state.replaceSelection(`\n${indent}`), { userEvent: 'input', scrollIntoView: true }));
  return true;
};

function shiftLines(direction: 'in' | 'out'): StateCommand {
  return ({ state, dispatch }) => {
    const { from, to } = state.selection.main;
    const first = state.doc.lineAt(from);
    const last = state.doc.lineAt(Math.max(from, to - 1));
    const step = findShiftStep(state, first, last);

    const edits = [];
    for (let row = first.number; row <= last.number; row++) {
      const line = state.doc.line(row);
      if (direction === 'in') edits.push({ from: line.from, insert: step });
      else edits.push({ from: line.from, to: line.from + Math.min(step.length, getIndent(line.text).length) });
    }

    const changes = state.changes(edits);
    dispatch(state.update({ changes, selection: state.selection.map(changes, 1), userEvent: 'input.indent' }));
    return true;
  };
}

/** Backspace within the indentation removes one level. */
const deleteIndent: StateCommand = (target) => {
  const { doc, selection } = target.state;
  const { from, empty } = selection.main;
  const line = doc.lineAt(from);
  const before = doc.sliceString(line.from, from);
  const isWholeLevels = before.length % findShiftStep(target.state, line, line).length === 0;
  return empty && /^\s+$/.test(before) && isWholeLevels && shiftLines('out')(target);
};

/** Returns the indentation of the nearest `if` that an `else` on this line could belong to. */
function findOpenCondition(state: EditorState, line: Line): string | null {
  let maxLength = getIndent(line.text).length;
  for (const row of listRowsAbove(state, line)) {
    const indent = getIndent(row);
    if (indent.length > maxLength) continue;
    if (/^\s*(if|elif)\b/.test(row)) return indent;
    maxLength = indent.length - 1;
  }
  return null;
}

/** The colon of `else:` or `elif …:` moves the line below its `if`. */
function alignAlternative(transaction: Transaction): TransactionSpec | readonly TransactionSpec[] {
  if (!transaction.isUserEvent('input.type')) return transaction;

  const { head } = transaction.newSelection.main;
  const line = transaction.newDoc.lineAt(head);
  if (head !== line.to || !/^\s*(else|elif\b[^#]*):$/.test(line.text)) return transaction;

  const insert = findOpenCondition(transaction.state, line);
  if (insert === null) return transaction;
  return [
    transaction,
    { changes: { from: line.from, to: line.from + getIndent(line.text).length, insert }, sequential: true },
  ];
}

export const pythonIndentation: Extension = [
  keymap.of([
    { key: 'Enter', run: insertIndentedLine },
    { key: 'Tab', run: shiftLines('in'), shift: shiftLines('out') },
    { key: 'Backspace', run: deleteIndent },
  ]),
  EditorState.transactionFilter.of(alignAlternative),
];
