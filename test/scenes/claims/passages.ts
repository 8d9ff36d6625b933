import { evaluateStop } from '#analysis/questions/answer.ts';
import { findSceneEnd, locatePanels } from '#analysis/questions/locate-stops.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { getChoiceText, isClaimChoice, type StopJson, type TranslatedTextJson } from '#scenario/types.ts';
import type { RunCursor } from '#timeline/stop-finder.ts';
import type { SceneRun } from './scene-run.ts';

/** One text of a scene. A `wrong` answer is the only kind that needs no claim. */
export interface Passage {
  readonly kind: PassageKind;
  readonly text: string;
}

export const PASSAGE_KINDS = [
  ...(['title', 'about', 'goal'] as const),
  ...(['text', 'notes', 'label', 'caption'] as const),
  ...(['question', 'right', 'wrong', 'reply', 'because'] as const),
] as const;
type PassageKind = (typeof PASSAGE_KINDS)[number];

/** The texts that are shown at one moment of a run. */
export interface Section {
  /** Such as `stop 3`, `stop 3, answer` or `stop 9, frame 2`. */
  readonly heading: string;
  /** Null for the scene's description, which is checked at its end. */
  readonly stopIndex: number | null;
  /** Undefined if the run does not get there. */
  readonly moment: RunCursor | undefined;
  readonly passages: readonly Passage[];
}

/** Lists all that a scene says, in the order in which a viewer reads it. */
export function listSections(run: SceneRun, goal: string | undefined): Section[] {
  const { title, about } = run.scenario;
  const description: Section = {
    heading: 'description',
    stopIndex: null,
    moment: findSceneEnd(run.positions),
    passages: [...toPassages('title', title), ...toPassages('about', about), ...toPassages('goal', goal)],
  };
  return [description, ...run.stops.flatMap((stop, stopIndex) => listStopSections(run, stop, stopIndex))];
}

function listStopSections(run: SceneRun, stop: StopJson, stopIndex: number): Section[] {
  const { asked, decided } = run.positions[stopIndex] ?? {};
  const heading = `stop ${stopIndex + 1}`;
  const passages = [
    ...toPassages('text', stop.text),
    ...listLabels(stop.focus),
    ...toPassages('notes', stop.notes),
    ...toPassages('question', stop.question),
  ];
  const sections: Section[] = [{ heading, stopIndex, moment: asked, passages }];

  if (stop.question !== undefined) {
    const answers = asked && decided ? listAnswers(run, stop, asked.step, decided.step) : [];
    sections.push({ heading: `${heading}, answer`, stopIndex, moment: decided, passages: answers });
  }

  const frames = stop.figure?.frames ?? [];
  const frameMoments = asked === undefined ? [] : locatePanels(run.timeline, frames, asked);
  for (const [frameIndex, { caption, focus }] of frames.entries()) {
    sections.push({
      heading: `${heading}, frame ${frameIndex + 1}`,
      stopIndex,
      moment: frameMoments[frameIndex],
      passages: [...toPassages('caption', caption), ...listLabels(focus)],
    });
  }
  return sections;
}

function listAnswers(run: SceneRun, stop: StopJson, asked: number, decided: number): Passage[] {
  const answer = evaluateStop(run.timeline, stop, asked, decided);
  const passages: Passage[] = [];

  if (answer?.kind === 'index') passages.push({ kind: 'right', text: `index ${answer.index}` });
  if (answer?.kind === 'servers') passages.push({ kind: 'right', text: answer.servers.map(formatAddress).join(' ') });
  for (const { to, says } of stop.tap?.replies ?? []) {
    passages.push({ kind: 'wrong', text: Array.isArray(to) ? to.join(' ') : `index ${String(to)}` });
    passages.push(...toPassages('reply', says));
  }

  for (const [choiceIndex, choice] of (stop.choices ?? []).entries()) {
    const isRight = answer?.kind === 'choice' && answer.right === choiceIndex;
    passages.push(...toPassages(isRight ? 'right' : 'wrong', getChoiceText(choice)));
    if (isClaimChoice(choice)) passages.push(...toPassages('reply', choice.reply));
  }
  return [...passages, ...toPassages('because', stop.because), ...listLabels(stop.answerFocus)];
}

function listLabels(focus: Pick<NonNullable<StopJson['focus']>, 'majorities'> | undefined): Passage[] {
  const majorities = focus?.majorities ?? [];
  return majorities.map(({ servers, label }) => ({ kind: 'label', text: `${servers.join(' ')}: ${label.en}` }));
}

function toPassages(kind: PassageKind, text: TranslatedTextJson | string | undefined): Passage[] {
  if (text === undefined) return [];
  return [{ kind, text: typeof text === 'string' ? text : text.en }];
}
