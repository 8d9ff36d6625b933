import { type SubmitEvent, useState } from 'react';
import type { World } from '../../../engine/cluster/types.ts';
import { Button } from '../../../page/shared/button.tsx';
import { RoutePageHeader } from '../../../page/shell/route-page.tsx';
import { appStore, useWorldAtCursor } from '../../../page/state/hooks.ts';
import { closeRoute } from '../../../page/state/route.ts';
import { currentTimeline } from '../../../page/state/store.ts';
import { useText } from '../../../page/state/text.ts';
import { SelectField, TextField } from '../../../page/windows/fields.tsx';
import { ValidationErrorList } from '../../../page/windows/modal-dialog.tsx';
import { getTermCssVariables } from '../../../picture/figure/term-pattern.ts';
import { defaultScenario } from '../../../run/scenario/defaults.ts';
import { mergeSpecIntoScenario, scenarioToSpec } from '../../../run/scenario/spec.ts';
import type { Messages } from '../../../texts/index.ts';
import { fillTemplate } from '../../../texts/text.ts';
import type { HostNamer } from '../../../texts/types.ts';
import { playPlan } from '../model/possible/play-plan.ts';
import { type DrawnMoment, isPossible, type PlanOrReason } from '../model/possible/possible.ts';
import { impossibleText, termText } from '../say.ts';

/** The drawn servers are new ones, whatever the servers of the run on show are called. */
const name = (server: number): string => `S${server}`;

interface Answer {
  readonly drawn: DrawnMoment;
  readonly verdict: PlanOrReason;
}

/** Somebody writes down logs, and learns whether Raft can lead there, by a run or by a reason. */
export function DrawnLogs() {
  const text = useText();
  const words = text.drawnLogs;
  const { world } = useWorldAtCursor();
  const [drawing, setDrawing] = useState(() => firstDrawing(world));
  const [problems, setProblems] = useState<readonly string[]>([]);
  const [answer, setAnswer] = useState<Answer | null>(null);
  const change = (next: Partial<Drawing>): void => {
    setDrawing({ ...drawing, ...next });
    setAnswer(null);
  };
  const { logs, leader, committed } = drawing;
  const look = (event: SubmitEvent): void => {
    event.preventDefault();
    const read = readDrawing(drawing, name, text);
    setProblems('problems' in read ? read.problems : []);
    setAnswer('drawn' in read ? { drawn: read.drawn, verdict: isPossible(read.drawn) } : null);
  };
  const whoOptions = (nobody: string, some: (server: string) => string) => [
    { value: '0', label: nobody },
    ...logs.map((_, place) => ({ value: String(place + 1), label: some(name(place + 1)) })),
  ];
  return (
    <form className="place-narrow" onSubmit={look}>
      <RoutePageHeader title={words.title} about={words.about} />
      <SelectField
        label={words.servers}
        value={String(logs.length)}
        options={Array.from({ length: MOST_SERVERS }, (_, place) => String(place + 1)).map((value) => ({
          value,
          label: value,
        }))}
        onChange={(value) => {
          const count = Number(value);
          const who = (one: number): number => (one > count ? 0 : one);
          change({
            logs: Array.from({ length: count }, (_, place) => logs[place] ?? ''),
            leader: { ...leader, who: who(leader.who) },
            committed: { ...committed, who: who(committed.who) },
          });
        }}
      />
      {logs.map((log, place) => (
        <TextField
          key={name(place + 1)}
          label={fillTemplate(words.log, { server: name(place + 1) })}
          value={log}
          inputMode="numeric"
          className="long mono"
          onChange={(value) => change({ logs: logs.map((old, other) => (other === place ? value : old)) })}
        />
      ))}
      <SelectField
        label={words.leader}
        value={String(leader.who)}
        options={whoOptions(words.anybody, (server) => server)}
        onChange={(who) => change({ leader: { ...leader, who: Number(who) } })}
      />
      {leader.who !== 0 && (
        <TextField
          label={words.term}
          value={leader.term}
          inputMode="numeric"
          onChange={(term) => change({ leader: { ...leader, term } })}
        />
      )}
      <SelectField
        label={words.committed}
        value={String(committed.who)}
        options={whoOptions(words.anything, (server) => fillTemplate(words.upTo, { server }))}
        onChange={(who) => change({ committed: { ...committed, who: Number(who) } })}
      />
      {committed.who !== 0 && (
        <TextField
          label={words.index}
          value={committed.index}
          inputMode="numeric"
          onChange={(index) => change({ committed: { ...committed, index } })}
        />
      )}
      <div className="place-row">
        <button type="submit" className="button primary">
          {words.look}
        </button>
      </div>
      <ValidationErrorList problems={problems} />
      <section aria-live="polite">{answer !== null && <AnswerPart {...answer} />}</section>
    </form>
  );
}

function AnswerPart({ drawn, verdict }: Answer) {
  const text = useText();
  const { drawnLogs: words } = text;
  if (verdict.possible === null) return <p>{words.undecided}</p>;
  if (!verdict.possible) {
    const { why } = verdict;
    return (
      <>
        <p>{impossibleText(why, name, text)}</p>
        <DrawnCells drawn={drawn} shown={'cells' in why ? why.cells : []} />
      </>
    );
  }
  const { terms } = verdict;
  return (
    <>
      <p>{fillTemplate(words.possible, { count: terms.length })}</p>
      <ol className="place-steps">
        {terms.map((plan) => (
          <li key={plan.term}>{termText(plan, name, text)}</li>
        ))}
      </ol>
      <DrawnCells drawn={drawn} shown={[]} />
      <Button className="button" onClick={() => show(drawn, terms)}>
        {words.show}
      </Button>
    </>
  );
}

/** The logs as everywhere on the page: a colour for each term. What shows the contradiction has a frame. */
function DrawnCells(props: {
  readonly drawn: DrawnMoment;
  readonly shown: readonly { server: number; index: number }[];
}) {
  return (
    <div className="place-table" aria-hidden="true">
      <table>
        <tbody>
          {props.drawn.logs.map((log, place) => (
            <tr key={name(place + 1)}>
              <th>{name(place + 1)}</th>
              {log
                .map((term, before) => ({ term, index: before + 1 }))
                .map(({ term, index }) => {
                  const isShown = props.shown.some((cell) => cell.server === place + 1 && cell.index === index);
                  return (
                    <td key={index} className={isShown ? 'shown' : ''} style={getTermCssVariables(term)}>
                      {term}
                    </td>
                  );
                })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Opens the run, at its end. */
function show(drawn: DrawnMoment, terms: Parameters<typeof playPlan>[1]): void {
  const { title: _, ...ordinary } = defaultScenario;
  const scenario = { ...ordinary, servers: drawn.logs.length };
  const spec = playPlan(scenarioToSpec(scenario), terms, drawn);
  closeRoute();
  const { changeScenario, seekStep } = appStore.getState();
  const steps = spec.actions.length;
  changeScenario(() => mergeSpecIntoScenario(scenario, spec));
  currentTimeline(appStore.getState()).extendTo({ steps });
  seekStep(steps);
}

/** What stands in the fields while somebody draws. `who` is 0 for nobody in particular. */
export interface Drawing {
  readonly logs: readonly string[];
  readonly leader: { readonly who: number; readonly term: string };
  readonly committed: { readonly who: number; readonly index: string };
}

const MOST_SERVERS = 9;
/** Figures and exams have about ten entries and terms. */
const MOST = 60;

/** The logs at the moment on show or, while they are empty, some in which something has happened. */
function firstDrawing(world: World): Drawing {
  const logs = world.hosts.flatMap(({ state }) =>
    state.kind === 'server'
      ? [
          state.raft.log
            .toArray()
            .map(({ term }) => term)
            .join(' '),
        ]
      : [],
  );
  const hasAny = logs.some((log) => log !== '') && logs.length <= MOST_SERVERS;
  return {
    logs: hasAny ? logs : ['1 1 2', '1 1 2', '1 1 3'],
    leader: { who: 0, term: '' },
    committed: { who: 0, index: '' },
  };
}

/** Whole numbers between anything else. Without anything between them, each digit is a term. */
function numbersIn(written: string): number[] {
  const text = written.normalize('NFKC').trim();
  return /^\d+$/.test(text) ? text.split('').map(Number) : (text.match(/\d+/g) ?? []).map(Number);
}

/** What was drawn, or a sentence for each field that does not take what was written in it. */
function readDrawing(
  { logs, leader, committed }: Drawing,
  name: HostNamer,
  { drawnLogs: words }: Messages,
): { readonly drawn: DrawnMoment } | { readonly problems: readonly string[] } {
  const terms = logs.map(numbersIn);
  const problems = terms.flatMap((log, place) => {
    const server = name(place + 1);
    const written = logs[place] ?? '';
    const isWrong = log.some((term) => term < 1 || term > MOST) || /[^\d\s,;.|/、，；]/.test(written.normalize('NFKC'));
    if (isWrong) return [fillTemplate(words.noTerm, { server, written, most: MOST })];
    return log.length > MOST ? [fillTemplate(words.tooLong, { server, most: MOST })] : [];
  });
  const numberOf = (text: string, field: string): number => {
    const [number = 0] = numbersIn(text.length > 1 ? `${text} ` : text);
    if (number < 1 || number > MOST) problems.push(fillTemplate(words.noNumber, { field, most: MOST }));
    return number;
  };
  const leads = leader.who === 0 ? undefined : { server: leader.who, term: numberOf(leader.term, words.term) };
  const isCommitted = committed.who !== 0;
  const index = isCommitted ? numberOf(committed.index, words.committed) : 0;
  if (isCommitted && index > (terms[committed.who - 1]?.length ?? 0))
    problems.push(fillTemplate(words.noEntry, { server: name(committed.who), index }));
  if (problems.length > 0) return { problems };
  return {
    drawn: { logs: terms, leader: leads, committed: isCommitted ? { server: committed.who, index } : undefined },
  };
}
