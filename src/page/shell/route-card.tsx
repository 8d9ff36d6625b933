import type { ReactNode } from 'react';

/** A card in a list, with one sentence and one link or button. */
export function RouteCard(props: { readonly title: string; readonly about: string; readonly children: ReactNode }) {
  return (
    <li className="pane place-tile">
      <h2>{props.title}</h2>
      <p>{props.about}</p>
      <div className="place-actions">{props.children}</div>
    </li>
  );
}
