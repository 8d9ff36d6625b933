import { useState } from 'react';
import { Button } from '#page/controls/button.tsx';
import './branches.css';
import '#page/styles/dialogs.css';
import { focusInSight } from '#page/input/scrolling.ts';
import { compareWith } from '#page/store/branches/comparison.ts';
import { useAppState } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { useTexts } from '#page/store/texts.ts';
import type { Branch } from '#page/store/types.ts';

/** Lists the branches. Fills and scrolls its container. */
export default function WhatIfsPane() {
  const labels = useTexts().branches;
  const branches = useAppState((state) => state.branches);
  return (
    <div className="what-ifs">
      {branches.length === 1 && <p className="window-note">{labels.about}</p>}
      <ul>
        {branches.map((branch) => (
          <BranchRow key={branch.id} branch={branch} />
        ))}
      </ul>
    </div>
  );
}

function BranchRow({ branch }: { readonly branch: Branch }) {
  const labels = useTexts().branches;
  const { id, name, parent, forkStep } = branch;
  const parentName = useAppState((state) => state.branches.find((other) => other.id === parent)?.name);
  const isShown = useAppState((state) => state.branchId === id);
  const { renameBranch, switchBranch, removeBranch } = appStore.getState();
  // A name may be empty or taken while it is being typed.
  const [typed, setTyped] = useState<string | null>(null);

  const rename = (text: string): void => {
    setTyped(text);
    renameBranch(id, text, { group: `branch ${id}` });
  };

  return (
    <li className="branch-row">
      <input
        aria-label={labels.name(name)}
        value={typed ?? name}
        onChange={({ target }) => rename(target.value)}
        onBlur={() => setTyped(null)}
        aria-current={isShown ? 'true' : undefined}
      />
      {isShown ? (
        <span>{labels.current}</span>
      ) : (
        <span className="text-buttons">
          <Button
            aria-label={labels.switchToName(name)}
            onClick={(event) => {
              // This button is about to unmount, so move the focus to the input in the same row.
              focusInSight(event.currentTarget.closest('.branch-row')?.querySelector('input'));
              switchBranch(id);
            }}
          >
            {labels.switchTo}
          </Button>
          <Button aria-label={labels.compareName(name)} onClick={() => compareWith(id)}>
            {labels.compare}
          </Button>
          <Button
            aria-label={labels.removeName(name)}
            onClick={(event) => {
              focusInSight(event.currentTarget.closest('ul')?.querySelector('input'));
              removeBranch(id);
            }}
          >
            {labels.remove}
          </Button>
        </span>
      )}
      <small>{parentName === undefined ? labels.root : labels.fork(parentName, forkStep)}</small>
    </li>
  );
}
