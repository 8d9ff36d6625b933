import { CheckboxField } from '../controls/fields.tsx';
import { ModalDialog } from '../controls/modal-dialog.tsx';
import { useAppState } from '../store/hooks.ts';
import { appStore } from '../store/store.ts';
import { useText } from '../store/text.ts';
import { KEYBOARD_SHORTCUTS } from './keyboard-shortcuts.ts';

type Row = readonly [keys: readonly string[], what: string];

/** Dialog that lists the keyboard shortcuts. */
export default function KeyboardHelpDialog() {
  const { title, groups, rows, singleKeys } = useText().dialogs.help;
  const areOn = useAppState((state) => state.preferences.singleKeys);
  const getRows = (group: string): readonly Row[] =>
    KEYBOARD_SHORTCUTS.filter((row) => row.group === group).map(({ keys, what }) => [Object.keys(keys), rows[what]]);
  return (
    <ModalDialog title={title}>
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
                <kbd key={key}>{key}</kbd>
              ))}
            </td>
            <th scope="row">{what}</th>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
