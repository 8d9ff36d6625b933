import { useMemo } from 'react';
import { omit } from '#base/omit.ts';
import type { LinkNote } from '#scenario/links/link-screen.ts';
import { findMatchingPreset } from '#scenario/presets.ts';
import { findWorstViolation } from '#story/consequence.ts';
import { describeSettingChanges } from '../dialogs/setting-changes.ts';
import { useReceivedChanges } from '../headline/received-changes.tsx';
import { useLayout } from '../layout/use-layout.ts';
import { isSmallScreen } from '../layout/viewport.ts';
import { narrator } from '../scene/narration.ts';
import type { NoteRun } from '../scene/use-note-runs.ts';
import { findReceivedOriginal, getCurrentBranch } from '../store/current-run.ts';
import { useAppState } from '../store/hooks.ts';
import { useTextContext } from '../store/texts.ts';
import type { Branch } from '../store/types.ts';

/** The characters that fit into the two lines that are reserved. A Chinese one is about twice as wide. */
const LINE_LENGTHS = { small: 95, large: 190 };
const WIDE_CHARACTER_SHARE = 0.6;

interface Props {
  readonly index: number;
  readonly runs: readonly NoteRun[];
}

/** The grey line of the note at the cursor: what a reply has changed, and what has happened since the note before. */
export default function LeadUpLine({ index, runs }: Props) {
  const original = useAppState(findReceivedOriginal);
  const isFirstInRun = runs[index]?.branch?.id !== runs[index - 1]?.branch?.id;
  if (original !== null && isFirstInRun) return <LineWithChanges index={index} runs={runs} original={original} />;
  return <Line index={index} runs={runs} changes={null} />;
}

function LineWithChanges({ original, ...props }: Props & { readonly original: Branch }) {
  return <Line {...props} changes={useReceivedChanges(original)} />;
}

/** Returns what a reply has changed or, at the first note, the run's unusual settings. */
function useRunIntroduction(index: number, changes: string | null): string {
  const { texts, localize } = useTextContext();
  const scenario = useAppState((state) => state.scenario);
  if (changes !== null) return texts.reader.changed(changes);
  if (index > 0) return '';

  const { received } = texts.branches;
  const preset = findMatchingPreset(scenario.raft);
  const basic = omit(scenario, 'raft', 'network');
  const hasPreset = preset !== null && preset !== findMatchingPreset(undefined);
  const unusual = hasPreset
    ? [localize(preset.title), ...describeSettingChanges({ ...basic, raft: preset.raft }, scenario, texts)]
    : describeSettingChanges(basic, scenario, texts);
  return unusual.length === 0 ? '' : received.settings(received.list(unusual, 0));
}

function Line({ index, runs, changes }: Props & { readonly changes: string | null }) {
  const { texts, name } = useTextContext();
  const { timeline } = useAppState(getCurrentBranch);
  const notes = useAppState((state) => state.notes);
  const story = useAppState(narrator.peek);
  const violation = useAppState(({ cursor }) => findWorstViolation(timeline.violations, cursor.step) ?? null);
  const introduction = useRunIntroduction(index, changes);

  const room = LINE_LENGTHS[isSmallScreen(useLayout().screen) ? 'small' : 'large'];
  const share = useAppState(({ language }) => (language === 'en' ? 1 : WIDE_CHARACTER_SHARE));
  const broken = violation && texts.narration.brokenNow(texts.invariants[violation.invariant].title);
  const left = room * share - introduction.length - (broken?.length ?? 0);
  // A reply's list of changes can fill the reserved lines by itself. What has happened then gets lines of its own.
  const maxLength = changes === null ? left : Math.max(left, LINE_LENGTHS.small * share);

  const leadUp = useMemo(() => {
    const note = notes[index];
    if (note === undefined || story === null) return '';

    const before: LinkNote | undefined = runs[index - 1]?.isInCurrentRun === true ? notes[index - 1] : undefined;
    const follows = before !== undefined && before.cursor.step <= note.cursor.step;
    const label = follows ? texts.reader.since(index) : texts.reader.before;
    const request = {
      timeline,
      note,
      afterStep: follows ? before.cursor.step : 0,
      maxLength: maxLength - label.length,
    };
    const sentences = story.describeLeadUp(request, { texts, name });
    return sentences.length === 0 ? '' : label + sentences.join(texts.betweenSentences);
  }, [notes, index, runs, story, timeline, maxLength, texts, name]);

  return (
    <p className="lead-up">
      {[introduction, leadUp].filter(Boolean).join(texts.betweenSentences)} {broken !== null && <b>{broken}</b>}
    </p>
  );
}
