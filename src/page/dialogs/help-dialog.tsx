import { listPageCommands } from '../commands/page-commands.ts';
import { CheckboxField } from '../controls/fields.tsx';
import { ModalDialog } from '../controls/modal-dialog.tsx';
import { formatShortcut } from '../input/keyboard-layout.ts';
import { FeatureSlot } from '../loading/feature-slot.tsx';
import { createCommandContext } from '../store/command.ts';
import { useAppState, useWorldAtCursor } from '../store/hooks.ts';
import { appStore } from '../store/store.ts';
import { useTexts } from '../store/texts.ts';

type Row = readonly [keys: readonly string[], what: string];

/** Dialog that lists the keyboard shortcuts. */
export default function KeyboardHelpDialog() {
  const { title, groups, rows, singleKeys } = useTexts().dialogs.help;
  const areOn = useAppState((state) => state.preferences.singleKeys);
  const commands = listPageCommands(createCommandContext(useWorldAtCursor().world, appStore.getState()));

  // These keys are no commands: what they do depends on the question or on the focused element.
  const otherRows: Readonly<Record<string, readonly Row[]>> = {
    time: [[['A … E', '1 … 5'], rows.answer]],
    presentation: [[['1 … 5'], rows.answerByDigit]],
    page: [
      [['Tab', '← ↑ → ↓'], rows.around],
      [['Shift F10'], rows.menu],
    ],
  };
  const getRows = (group: string): readonly Row[] => [
    ...commands.flatMap(({ keys, keySection = 'page', label }): Row[] =>
      keys && keySection === group ? [[keys, label]] : [],
    ),
    ...(otherRows[group] ?? []),
  ];

  return (
    <ModalDialog title={title}>
      <FeatureSlot at="help" />
      {Object.entries(groups).map(([group, name]) => (
        <KeyTable key={group} title={name} rows={getRows(group)} />
      ))}
      <CheckboxField
        label={singleKeys}
        checked={areOn}
        onChange={(checked) => appStore.getState().setPreferences({ singleKeys: checked })}
      />
    </ModalDialog>
  );
}

function KeyTable({ title, rows }: { readonly title: string; readonly rows: readonly Row[] }) {
  return (
    <table className="value-table keys">
      <caption>{title}</caption>
      <tbody>
        {rows.map(([keys, what]) => (
          <tr key={what}>
            <td>
              {keys.map((key) => (
                <kbd key={key}>{formatShortcut(key)}</kbd>
              ))}
            </td>
            <th scope="row">{what}</th>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
