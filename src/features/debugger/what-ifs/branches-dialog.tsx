import './branches.css';
import { type KeyboardEvent, type MouseEvent, useState } from 'react';
import { Button } from '#page/controls/button.tsx';
import { ModalDialog } from '#page/controls/modal-dialog.tsx';
import { focusInSight } from '#page/input/scrolling.ts';
import { compareWith } from '#page/store/branches/comparison.ts';
import { useAppState } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { useTexts } from '#page/store/texts.ts';
import type { Branch } from '#page/store/types.ts';
import { closeDialog } from '#page/store/view/open-dialog.ts';

/** Lists all runs, to show, compare, rename and delete them. */
export default function BranchesDialog() {
  const labels = useTexts().branches;
  const branches = useAppState((state) => state.branches);

  return (
    <ModalDialog title={labels.title}>
      {branches.length === 1 && <p className="window-note">{labels.about}</p>}
      <ul className="branch-list">
        {branches.map((branch) => (
          <BranchRow key={branch.id} branch={branch} />
        ))}
      </ul>
    </ModalDialog>
  );
}

function showAlone(id: number): void {
  compareWith(null);
  appStore.getState().switchBranch(id);
}

function BranchRow({ branch }: { readonly branch: Branch }) {
  const labels = useTexts().branches;
  const { id, name, parent, forkStep } = branch;
  const parentName = useAppState((state) => state.branches.find((other) => other.id === parent)?.name);
  const isShown = useAppState((state) => state.branchId === id);
  const [isRenaming, setRenaming] = useState(false);

  const closeAndRun = (action: (id: number) => void) => (): void => {
    closeDialog();
    action(id);
  };
  const remove = ({ currentTarget }: MouseEvent): void => {
    // This button is about to unmount.
    focusInSight(currentTarget.closest('ul')?.querySelector('[aria-current] button'));
    appStore.getState().removeBranch(id);
  };

  return (
    <li className="branch-row" aria-current={isShown || undefined}>
      {isRenaming ? (
        <NameField branch={branch} onDone={() => setRenaming(false)} />
      ) : (
        <Button
          className="branch-name"
          aria-label={labels.switchToName(name)}
          data-autofocus={isShown || undefined}
          onClick={closeAndRun(showAlone)}
        >
          <b dir="auto">{name}</b>
          <small>
            {isShown && `${labels.current} · `}
            {parentName === undefined ? labels.root : labels.fork(parentName, forkStep)}
          </small>
        </Button>
      )}
      <span className="text-buttons">
        {!isShown && (
          <Button aria-label={labels.compareName(name)} onClick={closeAndRun(compareWith)}>
            {labels.compare}
          </Button>
        )}
        <Button aria-label={labels.renameName(name)} onClick={() => setRenaming(true)}>
          {labels.rename}
        </Button>
        {!isShown && (
          <Button aria-label={labels.removeName(name)} onClick={remove}>
            {labels.remove}
          </Button>
        )}
      </span>
    </li>
  );
}

function selectField(field: HTMLInputElement | null): void {
  focusInSight(field);
  field?.select();
}

/** Renames a run at each keystroke, unless the field is empty. A name that is taken gets a number. */
function NameField({ branch: { id, name }, onDone }: { readonly branch: Branch; readonly onDone: () => void }) {
  const labels = useTexts().branches;
  const finishOnEnter = (event: KeyboardEvent<HTMLElement>): void => {
    if (event.key !== 'Enter' || event.nativeEvent.isComposing) return;
    // The key would otherwise press the button that gets the focus.
    event.preventDefault();
    focusInSight(event.currentTarget.closest('li')?.querySelector('button'));
  };

  return (
    <input
      ref={selectField}
      aria-label={labels.name}
      dir="auto"
      defaultValue={name}
      onChange={({ target }) => appStore.getState().renameBranch(id, target.value, { group: `branch ${id}` })}
      onKeyDown={finishOnEnter}
      onBlur={onDone}
    />
  );
}
