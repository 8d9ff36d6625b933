import { runToCompletion } from '#base/job.ts';
import { describeTableVerdicts, describeTableWinners } from '#languages/script/describe/log-table.ts';
import { buildAskedTable } from '#languages/script/model/asked-table.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { isAnsweredByVerdicts } from '#languages/script/model/verdict-questions.ts';
import { buildVerdictTable } from '#languages/script/picture/verdict-table.ts';
import { messages as englishScriptTexts } from '#languages/script/texts/en/index.ts';
import { captionAt, type FigureInput } from '#picture/figure-input.ts';
import { FontSize } from '#picture/layout/font-size.ts';
import { wrapText } from '#picture/layout/text-metrics.ts';
import { type Figure, groupAt } from '#picture/marks/mark.ts';
import { findPremises } from '#story/moment/premises.ts';
import { describePremises } from '#texts/describe/premises.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { findScriptEnd } from '#timeline/source-map.ts';

const MARGIN = 16;
const LINE_HEIGHT = 20;
const DEFAULT_WIDTH = 960;

/** Returns the table of verdicts if a script's logs are its answer at this moment, and otherwise null. */
export function buildLogAnswerFigure({
  timeline,
  step,
  name,
  texts: given,
  room,
  recording,
  hidden,
}: FigureInput): Figure | null {
  const { script } = timeline.spec;
  if (script === undefined || recording !== undefined || findScriptEnd(timeline.spec) === null) return null;

  const compiled = compileScript(script.text, timeline.spec.code?.text);
  const line = script.lines.findLast(({ lastStep }) => lastStep === step)?.line ?? 0;
  if (!compiled.ok || !isAnsweredByVerdicts(compiled.value, line)) return null;

  // A caller that draws in another language passes `getScriptTexts`, which replaces the English ones.
  const texts = { ...englishScriptTexts, ...given };
  const asked = compiled.value.lines.findLast((played) => played.line <= line);
  const table = runToCompletion(buildAskedTable(timeline, step, asked));
  const isHidden = compiled.value.hidesAnswers || hidden.commitment;
  const figure = buildVerdictTable(table, {
    timeline,
    step,
    name,
    texts,
    hides: { winners: isHidden, entries: isHidden },
    room: { width: room ?? DEFAULT_WIDTH, height: Infinity },
  });

  const premises = findPremises(new ClusterView(timeline.spec, timeline.worldAt(step)), hidden);
  const note = describePremises(premises, { name, texts });
  const noteLines = wrapText(note, FontSize.label, figure.width).map((content, row) =>
    captionAt(0, figure.height + (row + 0.5) * LINE_HEIGHT, content, { size: FontSize.label, ink: 'text' }),
  );

  const context = { name, texts };
  const answer: string[] = note === '' ? [] : [note];
  if (!isHidden) answer.push(describeTableWinners(table, context), ...describeTableVerdicts(table, context));

  return {
    title: figure.title,
    description: answer.join(texts.betweenSentences),
    width: figure.width + 2 * MARGIN,
    height: figure.height + noteLines.length * LINE_HEIGHT + MARGIN,
    marks: [groupAt({ x: MARGIN, y: MARGIN / 2 }, [...figure.marks, ...noteLines])],
  };
}
