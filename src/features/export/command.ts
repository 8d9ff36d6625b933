import { formatFixedMs } from '#base/time.ts';
import { getScriptTexts } from '#languages/script/texts/index.ts';
import { type CliIo, ExitCode, extendWithProgress, printDiagnostics } from '#package/cli/io.ts';
import { chooseMoment, type RunLimit } from '#package/cli/link-argument.ts';
import { writeOutput } from '#package/cli/output.ts';
import { findScriptLimit } from '#package/cli/script.ts';
import {
  getFileArgument,
  parseArguments,
  parseTimeOption,
  type Subcommand,
  UsageError,
} from '#package/cli/subcommand.ts';
import { createFigureInput } from '#picture/figure-input.ts';
import type { FigureTheme } from '#picture/marks/mark.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { deviationNotesPort } from '#story/deviations.ts';
import { type Language, listLanguages, loadTexts, matchLanguageTag } from '#texts/index.ts';
import { loadProtocolTexts } from '#texts/protocols/load.ts';
import { Timeline } from '#timeline/timeline.ts';
import {
  EXPORT_VIEWS,
  type ExportFormatName,
  type ExportViewName,
  FIGURE_EXPORTERS,
  getSpanStartUs,
} from './formats/picture.ts';

interface PictureArguments extends PictureOutputOptions {
  readonly moment: RunLimit;
  /** The start of the time range, or null for the default length before the moment. */
  readonly fromUs: number | null;
}

export const pictureCliCommand: Subcommand = {
  name: 'picture',
  help: `raftlight picture FILE --at 2s -o OUT  draws a moment as SVG (.svg) or TikZ (.tex), or lists messages as Mermaid (.mmd)
                                       or Markdown (.md): OUT's extension sets the format
    --view logs      what to draw: logs, cluster, story (the narrated run) or diagram (every message)
    --from 1.5s      start time of a story, diagram or message list (default: 0s for a story, otherwise 500ms before --at)
    --theme dark     draws an SVG in light colours on a dark background
    --language TAG   sets the language of the text, such as zh-Hans`,
  parse: (argv, note) => {
    const { values, positionals } = parseArguments(
      argv,
      {
        at: { type: 'string' },
        from: { type: 'string' },
        view: { type: 'string' },
        theme: { type: 'string' },
        language: { type: 'string' },
        out: { type: 'string', short: 'o' },
        strict: { type: 'boolean' },
      },
      note,
    );

    const file = getFileArgument(positionals);
    const atUs = parseTimeOption('--at', values.at, null);
    const fromUs = parseTimeOption('--from', values.from, null);
    const args = { fromUs, ...parseOutputOptions(values) };

    const { format, view } = args;
    const isList = format === 'mmd' || format === 'md';
    if (isList && view !== null) note(`--view is not used for .${format}, which lists messages`);
    if (format !== 'svg' && values.theme !== undefined) note('--theme is used for .svg only');
    if (!isList && view !== 'diagram' && view !== 'story' && fromUs !== null)
      note('--from is used for --view story, --view diagram, .mmd and .md only');

    const usesLink = {
      moment: atUs === null,
      language: values.language === undefined,
      theme: values.theme === undefined && format === 'svg',
    };
    return {
      file,
      strict: values.strict === true,
      listOutputs: () => [{ option: '-o', path: args.out }],
      linkParts: (['moment', 'language', 'theme'] as const).filter((part) => usesLink[part]),
      execute: (io, scenario, link) => {
        const tag = values.language ?? link?.view.language ?? 'en';
        const language = matchLanguageTag(tag);
        if (language === null) printDiagnostics([`there is no language "${tag}", so English is used`], io, 'note');
        const theme = (usesLink.theme ? link?.view.theme : undefined) ?? args.theme;
        const scriptLimit = atUs === null ? findScriptLimit(scenario, link) : null;
        const moment = scriptLimit ?? chooseMoment(atUs, link);
        return runPictureCommand(scenario, { ...args, theme, language: language ?? args.language, moment }, io);
      },
    };
  },
};

/** Runs `raftlight picture`, which exports a moment of a run. The output is byte-identical to the page's export. */
async function runPictureCommand(scenario: Scenario, args: PictureArguments, io: CliIo): Promise<ExitCode> {
  const { theme, language, format, out } = args;
  const { atUs } = args.moment;
  if (args.fromUs !== null && args.fromUs >= atUs) {
    io.err('--from: expected a time before --at\n');
    return ExitCode.badInput;
  }

  const view = args.view ?? (isSmallProtocol(scenario) ? 'cluster' : 'logs');
  const timeline = Timeline.of(scenarioToSpec(scenario));
  extendWithProgress(timeline, args.moment, io);
  if (timeline.isFull) {
    io.err(`--at: the run has become too large at ${formatFixedMs(timeline.endUs)} ms; expected an earlier time\n`);
    return ExitCode.badInput;
  }

  const moment = { step: timeline.steps, atUs };
  // Simulate one step ahead: a held message is drawn closer to its receiver if the next step delivers it.
  timeline.extendTo({ maxSteps: 1 });

  await (isSmallProtocol(scenario) ? loadProtocolTexts(language) : loadTexts(language));
  await deviationNotesPort.load();
  const subject = createFigureInput(
    scenario,
    timeline,
    moment,
    args.fromUs ?? (view === 'story' && format !== 'mmd' && format !== 'md' ? 0 : getSpanStartUs(atUs)),
    getScriptTexts(language),
  );
  writeOutput('-o', out, FIGURE_EXPORTERS[format](subject, { view, theme }), io);
  return ExitCode.ok;
}

/** What an exported picture shows, its style, and where it is written. */
interface PictureOutputOptions {
  /** Null selects the logs, or the cluster for protocols that have no logs. */
  readonly view: ExportViewName | null;
  readonly theme: FigureTheme;
  readonly language: Language;
  readonly format: ExportFormatName;
  /** A path, or - for the standard output. */
  readonly out: string;
}

interface RawOutputOptions {
  readonly view?: string | undefined;
  readonly theme?: string | undefined;
  readonly language?: string | undefined;
  readonly out?: string | undefined;
}

/** Parses the options of `raftlight picture` other than the times. */
function parseOutputOptions({
  view,
  theme = 'light',
  language: tag = 'en',
  out = '-',
}: RawOutputOptions): PictureOutputOptions {
  if (view !== undefined && !isKeyOf(EXPORT_VIEWS, view)) {
    throw new UsageError(`--view: expected ${Object.keys(EXPORT_VIEWS).join(', ')}, found "${view}"`);
  }
  if (theme !== 'light' && theme !== 'dark') throw new UsageError(`--theme: expected light or dark, found "${theme}"`);

  const language = matchLanguageTag(tag);
  if (language === null) throw new UsageError(`--language: expected ${listLanguages().join(' or ')}, found "${tag}"`);

  const format = out === '-' ? 'svg' : out.slice(out.lastIndexOf('.') + 1).toLowerCase();
  if (!isKeyOf(FIGURE_EXPORTERS, format)) {
    throw new UsageError(
      `-o: expected a name that ends with .svg, .tex, .mmd or .md, found "${out}"; the page also saves PNG, GIF and videos`,
    );
  }
  return { view: view ?? null, theme, language, format, out };
}

function isKeyOf<T extends object>(table: T, name: string): name is keyof T & string {
  return Object.hasOwn(table, name);
}
