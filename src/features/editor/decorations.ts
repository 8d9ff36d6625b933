import { type EditorState, type Range, StateEffect, StateField, type Text, type Transaction } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view';
import type { PlayedLine } from '#languages/script/model/compile.ts';

export interface NoteAction {
  readonly label: string;
  /** Actions with the same key do the same. */
  readonly key: string;
  readonly run: () => void;
}

/** A mark at the end of a line, and a message below it unless that is empty. */
export interface LineNote {
  readonly line: number;
  readonly kind: PlayedLine['status'] | 'mistake' | 'violation' | 'departed';
  readonly mark?: string;
  readonly title?: string;
  readonly message: string;
  readonly actions?: readonly NoteAction[];
}

export interface Annotations {
  readonly notes: readonly LineNote[];
  readonly names: readonly string[];
  readonly currentLine: number | null;
}

class NoteWidget extends WidgetType {
  private readonly note: LineNote;

  constructor(note: LineNote) {
    super();
    this.note = note;
  }

  override eq(other: NoteWidget): boolean {
    return JSON.stringify(this.note) === JSON.stringify(other.note);
  }

  toDOM(): HTMLElement {
    const { kind, title = '', message, actions = [] } = this.note;
    const paragraph = document.createElement('p');
    paragraph.append(Object.assign(document.createElement('b'), { textContent: title }), ` ${message}`);
    for (const action of actions) {
      const button = { type: 'button', className: 'quiet', textContent: action.label, onclick: action.run };
      paragraph.append(Object.assign(document.createElement('button'), button));
    }

    const box = Object.assign(document.createElement('div'), { className: `script-note script-${kind}` });
    box.append(paragraph);
    return box;
  }
}

function classifyWord(word: string, names: readonly string[]): string | null {
  // Narration is the author's text, which steps back as a comment does.
  if (word.includes(':') || word.startsWith('#')) return 'script-comment';
  if (word.includes('=')) return 'script-entry';
  return names.includes(word) ? 'script-server' : null;
}

function decorate(doc: Text, { notes, names, currentLine }: Annotations): DecorationSet {
  const ranges: Range<Decoration>[] = [];
  for (const { 0: word, index } of doc.toString().matchAll(/^ *(?:say|note) *:.*\p{L}.*|#(?!\d).*|\w+(?:=\w+)?/gimu)) {
    const className = classifyWord(word, names);
    if (className !== null) ranges.push(Decoration.mark({ class: className }).range(index, index + word.length));
  }

  for (const note of notes.filter(({ line }) => line <= doc.lines)) {
    const { from, to } = doc.line(note.line);
    if (note.mark !== undefined) ranges.push(Decoration.line({ attributes: { 'data-mark': note.mark } }).range(from));
    if (note.message !== '' || note.title !== undefined)
      ranges.push(Decoration.widget({ widget: new NoteWidget(note), block: true, side: 1 }).range(to));
  }

  // From this line on, the picture shows another run.
  const departedLine = notes.find(({ kind }) => kind === 'departed')?.line;
  for (let line = departedLine ?? Infinity; line <= doc.lines; line++)
    ranges.push(Decoration.line({ class: 'script-left' }).range(doc.line(line).from));

  if (currentLine !== null && currentLine >= 1 && currentLine <= doc.lines)
    ranges.push(Decoration.line({ class: 'script-current' }).range(doc.line(currentLine).from));
  return Decoration.set(ranges, true);
}

export const annotate = StateEffect.define<Annotations>();

/** Until the new text is compiled, each note stays below its line, unless that line has been deleted. */
function followChanges(annotations: Annotations, { changes, startState, newDoc }: Transaction): Annotations {
  const notes: LineNote[] = [];
  for (const note of annotations.notes) {
    if (note.line > startState.doc.lines) continue;
    const { from, to } = startState.doc.line(note.line);
    const start = changes.mapPos(from, 1);
    if (start < changes.mapPos(to, -1)) notes.push({ ...note, line: newDoc.lineAt(start).number });
  }
  return { ...annotations, notes };
}

export const annotationField = StateField.define<Annotations & { readonly decorations: DecorationSet }>({
  create: () => ({ notes: [], names: [], currentLine: null, decorations: Decoration.none }),
  update: (previous, transaction) => {
    const given = transaction.effects.find((effect) => effect.is(annotate))?.value;
    if (given === undefined && !transaction.docChanged) return previous;

    const annotations = given ?? followChanges(previous, transaction);
    return { ...annotations, decorations: decorate(transaction.newDoc, annotations) };
  },
  provide: (field) => EditorView.decorations.from(field, ({ decorations }) => decorations),
});

export function hasAnnotations(state: EditorState, wanted: Annotations): boolean {
  const serialize = ({ notes, names, currentLine }: Annotations): string => JSON.stringify([notes, names, currentLine]);
  return serialize(state.field(annotationField)) === serialize(wanted);
}
