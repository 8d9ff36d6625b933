import { assert } from '#base/assert.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { PASSAGE_KINDS, type Passage, type Section } from './passages.ts';
import type { SceneRun } from './scene-run.ts';
import { formatEvents, formatSettings, formatState } from './states.ts';

/** Reads and writes the files in ../transcripts. Only their annotations are kept; all else is derived from the scene. */

const ANNOTATION_KINDS = ['claim', 'general', 'none', 'tells'] as const;

export interface Annotation {
  readonly kind: (typeof ANNOTATION_KINDS)[number];
  readonly value: string;
}

/** A scene or one of its variants. */
export interface TranscribedRun {
  readonly name: string;
  readonly run: SceneRun;
  readonly sections: readonly Section[];
}

interface AnnotatedPassage {
  readonly place: string;
  readonly text: string;
  readonly annotations: Annotation[];
}

const PASSAGE_LINE = new RegExp(`^(?:${PASSAGE_KINDS.join('|')}): (.*)$`);
const ANNOTATION_LINE = new RegExp(`^ {2}(${ANNOTATION_KINDS.join('|')})(?: (.*))?$`);
const STATE_PREFIX = '    | ';

const formatPlace = (runName: string, heading: string): string => `${runName}, ${heading}`;

/** The annotations of one transcript. They belong to a wording, so a reworded text has none. */
export class Annotations {
  private readonly passages: AnnotatedPassage[] = [];

  constructor(transcript: string) {
    let runName = '';
    let heading = '';
    for (const line of transcript.split('\n')) {
      const text = PASSAGE_LINE.exec(line)?.[1];
      const [, kind, value = ''] = ANNOTATION_LINE.exec(line) ?? [];

      if (line.startsWith('=== ')) runName = line.slice('=== '.length);
      else if (line.startsWith('--- ')) heading = line.slice('--- '.length);
      else if (text !== undefined) this.passages.push({ place: formatPlace(runName, heading), text, annotations: [] });
      else if (kind !== undefined) this.passages.at(-1)?.annotations.push({ kind: kind as Annotation['kind'], value });
      else assert(line === '' || line.startsWith(STATE_PREFIX) || line.startsWith('names: '), `Unknown line: ${line}`);
    }
  }

  /** Returns the annotations that stand under this very passage. */
  getOwn(runName: string, { heading }: Section, { text }: Passage): readonly Annotation[] {
    const place = formatPlace(runName, heading);
    return this.passages.find((passage) => passage.place === place && passage.text === text)?.annotations ?? [];
  }

  /** A passage without annotations of its own shares those of the first one with the same words. */
  get(runName: string, section: Section, passage: Passage): readonly Annotation[] {
    const own = this.getOwn(runName, section, passage);
    if (own.length > 0) return own;
    const first = this.passages.find(({ text, annotations }) => text === passage.text && annotations.length > 0);
    return first?.annotations ?? [];
  }
}

export function formatTranscript(runs: readonly TranscribedRun[], annotations: Annotations): string {
  return runs.map((run) => `${formatRun(run, annotations).join('\n')}\n`).join('\n');
}

function formatRun({ name, run, sections }: TranscribedRun, annotations: Annotations): string[] {
  const lines = [`=== ${name}`, ...formatNames(run)];
  let shownStep = 0;

  for (const section of sections) {
    lines.push('', `--- ${section.heading}`);
    for (const passage of section.passages) {
      lines.push(`${passage.kind}: ${passage.text}`);
      for (const { kind, value } of annotations.getOwn(name, section, passage))
        lines.push(`  ${kind} ${value}`.trimEnd());
    }

    const { moment, stopIndex } = section;
    assert(moment !== undefined, `${formatPlace(name, section.heading)} is not reached`);
    const state: string[] = [];
    if (stopIndex === null) {
      state.push(...formatSettings(run), ...formatState(run, 0));
    } else {
      state.push(`${moment.atUs / 1000} ms, event ${moment.step}`, ...formatEvents(run, shownStep, moment.step));
      if (moment.step !== shownStep) state.push(...formatState(run, moment.step));
      shownStep = moment.step;
    }
    lines.push(...state.map((line) => `${STATE_PREFIX}${line}`));
  }
  return lines;
}

/** The writer of a claim needs to know which server a name in the text stands for. */
function formatNames({ scenario: { servers } }: SceneRun): string[] {
  if (typeof servers === 'number') return [];
  const names = servers.flatMap(({ label }, index) => (label ? `${label} is ${formatAddress(index + 1)}` : []));
  return names.length === 0 ? [] : [`names: ${names.join(', ')}`];
}
