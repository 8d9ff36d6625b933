import { runToCompletion } from '../../base/work.ts';
import { buildLogTableAt } from '../../run/driver/entry-fate.ts';
import { compileScript } from '../../run/script/compile.ts';
import { isAnsweredByVerdicts } from '../../run/script/verdict-questions.ts';
import { findScriptEnd } from '../../run/timeline/source-map.ts';
import { observeMoment } from '../../run/why-not/finding.ts';
import { describeTableVerdicts, describeTableWinners } from '../../texts/describe/log-table.ts';
import { type Figure, groupAt } from './mark.ts';
import type { FigureInput } from './subject.ts';
import { buildVerdictTable } from './verdict-table.ts';

const MARGIN = 16;
const DEFAULT_WIDTH = 960;

/** Returns the table of verdicts if a script's logs are its answer at this moment, and otherwise null. */
export function buildLogAnswerFigure({
  timeline,
  step,
  name,
  text,
  room,
  recording,
  hidden,
}: FigureInput): Figure | null {
  const { script } = timeline.spec;
  if (script === undefined || recording !== undefined || findScriptEnd(timeline.spec) === null) return null;

  const compiled = compileScript(script.text);
  const line = script.lines.findLast(({ lastStep }) => lastStep === step)?.line ?? 0;
  if (!compiled.ok || !isAnsweredByVerdicts(compiled.value, line)) return null;

  const moment = observeMoment(timeline, step);
  const table = runToCompletion(buildLogTableAt(moment, moment.violations.length > 0));
  const isHidden = compiled.value.hidesAnswers || hidden.commitment;
  const figure = buildVerdictTable(table, {
    timeline,
    step,
    name,
    text,
    isHidden,
    room: { width: room ?? DEFAULT_WIDTH, height: Infinity },
  });

  const context = { name, texts: text };
  const answer: string[] = [];
  if (!isHidden) answer.push(describeTableWinners(table, context), ...describeTableVerdicts(table, context));

  return {
    title: figure.title,
    description: answer.join(text.betweenSentences),
    width: figure.width + 2 * MARGIN,
    height: figure.height + MARGIN,
    marks: [groupAt({ x: MARGIN, y: MARGIN / 2 }, figure.marks)],
  };
}
