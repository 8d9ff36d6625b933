import { type Extension, type Range, StateEffect, StateField, type Text, type Transaction } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, keymap, lineNumbers, WidgetType } from '@codemirror/view';
import { toggleLineBreakpoint } from '../line-breakpoints.ts';

/** Draws the run into the editor. Marks move with their rows, and a row loses its marks as soon as it is changed. */

export interface RowMarks {
  readonly row: number;
  /** The ID of the row's line, if it can have a breakpoint. */
  readonly lineId?: string | undefined;
  /** The style sheet draws these. */
  readonly attributes?: Record<string, string>;
  /** Text below the row: a line of the listing that was removed there, or what the row does wrong. */
  readonly below?: { readonly kind: 'removed' | 'fault'; readonly text: string };
}

class TextBelow extends WidgetType {
  private readonly content: NonNullable<RowMarks['below']>;

  constructor(content: NonNullable<RowMarks['below']>) {
    super();
    this.content = content;
  }

  override eq({ content }: TextBelow): boolean {
    return content.kind === this.content.kind && content.text === this.content.text;
  }

  toDOM(): HTMLElement {
    const { kind, text } = this.content;
    const element = document.createElement(kind === 'removed' ? 'del' : 'div');
    element.className = kind === 'removed' ? 'program-removed' : 'program-fault';
    element.textContent = text;
    return element;
  }
}

export const setRunMarks = StateEffect.define<readonly RowMarks[]>();

function toDecoration({ row, lineId, attributes = {}, below }: RowMarks, doc: Text): Range<Decoration> {
  if (below === undefined) return Decoration.line({ attributes, lineId }).range(doc.line(row).from);

  const widget = new TextBelow(below);
  if (row === 0) return Decoration.widget({ widget, block: true, side: -1 }).range(0);
  return Decoration.widget({ widget, block: true, side: 1 }).range(doc.line(row).to);
}

function updateMarks(marks: DecorationSet, { effects, changes, newDoc, startState }: Transaction): DecorationSet {
  for (const effect of effects)
    if (effect.is(setRunMarks))
      return Decoration.set(
        effect.value.map((each) => toDecoration(each, newDoc)),
        true,
      );
  if (changes.empty) return marks;

  const isUnchanged = (position: number): boolean => {
    const { from, to } = startState.doc.lineAt(position);
    return changes.touchesRange(from, to) === false;
  };
  return marks.update({ filter: isUnchanged }).map(changes);
}

const marksField = StateField.define({
  create: () => Decoration.none,
  update: updateMarks,
  provide: (field) => EditorView.decorations.from(field),
});

function toggleBreakpointAt({ state }: EditorView, position: number): boolean {
  const { from } = state.doc.lineAt(position);
  state.field(marksField).between(from, from, (_from, _to, { spec }) => {
    const { lineId } = spec as Pick<RowMarks, 'lineId'>;
    if (lineId !== undefined) toggleLineBreakpoint(lineId);
  });
  return true;
}

export const runMarks: Extension = [
  marksField,
  lineNumbers({ domEventHandlers: { click: (view, { from }) => toggleBreakpointAt(view, from) } }),
  keymap.of([{ key: 'F9', run: (view) => toggleBreakpointAt(view, view.state.selection.main.head) }]),
];
