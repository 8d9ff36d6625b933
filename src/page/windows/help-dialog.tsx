import { KEY_ROWS } from '../shell/keys.ts';
import { appStore, useApp } from '../state/hooks.ts';
import { useText } from '../state/text.ts';
import { CheckField } from './fields.tsx';
import { Window } from './window.tsx';

type Row = readonly [keys: readonly string[], what: string];

/** What each key does. */
export default function HelpDialog() {
  const { title, groups, rows, singleKeys, changed, changes } = useText().dialogs.help;
  const areOn = useApp((state) => state.preferences.singleKeys);
  const rowsOf = (group: string): readonly Row[] =>
    KEY_ROWS.filter((row) => row.group === group).map(({ keys, what }) => [Object.keys(keys), rows[what]]);
  return (
    <Window title={title}>
      {Object.entries(groups).map(([group, name]) => (
        <KeyTable key={group} title={name} rows={rowsOf(group)} />
      ))}
      <KeyTable title={changed} rows={Object.entries(changes).map(([keys, what]) => [keys.split(' '), what])} />
      <CheckField
        label={singleKeys}
        checked={areOn}
        onChange={(checked) => appStore.getState().setPreferences({ singleKeys: checked })}
      />
    </Window>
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
