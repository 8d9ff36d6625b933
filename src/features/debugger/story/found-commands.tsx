import { formatOperation } from '#engine/cluster/command-text.ts';
import { isClientOrder } from '#engine/cluster/types.ts';
import { formatRoundedPosition } from '#page/cards/history-list.tsx';
import { Button } from '#page/controls/button.tsx';
import { useDisplayedStep } from '#page/hooks/displayed-step.ts';
import { useTextContext } from '#page/store/texts.ts';
import { openCommandHistory } from '#page/store/view/open-menu.ts';
import { nameOperation } from '#texts/describe/phrases.ts';
import { fillTemplate } from '#texts/template.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { toSearchText } from '../model/row-search.ts';

/** Of more commands with one text, the latest are offered. */
const MAX_OFFERED_COMMANDS = 3;

const toKey = (text: string): string => toSearchText(text).replace(/[\s"]/g, '');

/** Returns the latest commands up to a step that a query spells, as `y=3` or as `set y 3`. */
function findCommands({ appliedActions }: Timeline, query: string, lastStep: number) {
  const key = toKey(query);
  const found: { readonly step: number; readonly label: string }[] = [];

  for (const { step, action } of key === '' ? [] : appliedActions.toReversed()) {
    if (step > lastStep || action.do !== 'tell' || !isClientOrder(action.order)) continue;
    const { operation } = action.order;
    const label = nameOperation(operation);
    if (toKey(label) === key || toKey(formatOperation(operation)) === key) found.unshift({ step, label });
    if (found.length === MAX_OFFERED_COMMANDS) break;
  }
  return found;
}

/** Offers the history of each command that the search field names. */
export function FoundCommands({ query }: { readonly query: string }) {
  const { texts, name } = useTextContext();
  const { title, sentAt } = texts.commandHistory;
  const { timeline, step: lastStep } = useDisplayedStep();
  const commands = findCommands(timeline, query, lastStep);

  return (
    <>
      {commands.map(({ step, label: command }) => (
        <Button
          key={step}
          aria-haspopup="dialog"
          onClick={({ currentTarget }) => openCommandHistory({ sentStep: step }, currentTarget)}
        >
          {commands.length === 1
            ? fillTemplate(title, { command })
            : fillTemplate(sentAt, { command, when: formatRoundedPosition(timeline, step, name, texts) })}
        </Button>
      ))}
    </>
  );
}
