import './topbar.css';
import type { ComponentProps } from 'react';
import { Icon, Logo } from '../../picture/marks/icons.tsx';
import { Button } from '../shared/button.tsx';
import { later } from '../shared/later.ts';
import { ToolParts } from '../shared/tool-parts.tsx';
import { useApp } from '../state/hooks.ts';
import { openDialog } from '../state/open-dialog.ts';
import { openMenu } from '../state/open-menu.ts';
import { closePlace, hashOfPlace, openPlace, PLACES, type Place, usePlace } from '../state/place.ts';
import { useText, useTitle } from '../state/text.ts';
import { useTools } from '../state/tool.ts';

const NotRaft = later(() => import('./not-raft.tsx'), 'rest');

/** What is on show, and the ways to everything else. */
export function TopBar() {
  const { topbar } = useText();
  const title = useTitle();
  const name = useApp((state) => state.firstVisit) ? 'Raftlight' : title;
  const here = usePlace()?.place;
  const tools = useTools();
  // Until the tools are loaded all places are offered, so that the bar stands still.
  const places = PLACES.filter((place) => tools.length === 0 || tools.some(({ parts }) => parts?.[place]));
  return (
    <header className="topbar">
      {here === undefined ? (
        <>
          <h1 className="topbar-name">
            <Logo /> <span className="topbar-title">{name}</span>
          </h1>
          <NotRaft />
          <ToolParts at="title" />
        </>
      ) : (
        <Button className="topbar-name" onClick={closePlace}>
          <Logo /> <span className="topbar-title">{topbar.toPicture}</span>
        </Button>
      )}
      <nav aria-label={topbar.region}>
        {places.map((place) => (
          <PlaceLink key={place} place={place} aria-current={place === here ? 'page' : undefined}>
            {topbar.places[place]}
          </PlaceLink>
        ))}
        <Button aria-label={topbar.share} title={topbar.share} onClick={() => openDialog({ kind: 'share' })}>
          <Icon name="share" />
        </Button>
        <Button
          aria-haspopup="menu"
          onClick={(event) => {
            const { right, bottom } = event.currentTarget.getBoundingClientRect();
            openMenu({ kind: 'page' }, { x: right, y: bottom });
          }}
        >
          {topbar.more}
        </Button>
      </nav>
    </header>
  );
}

type PlaceLinkProps = ComponentProps<'a'> & { readonly place: Place; readonly part?: string };

/** The page follows a plain click itself: it first writes the moment on show into the history. */
export function PlaceLink({ place, part = '', ...link }: PlaceLinkProps) {
  return (
    <a
      {...link}
      href={hashOfPlace({ place, part })}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return;
        event.preventDefault();
        openPlace(place, part);
      }}
    />
  );
}
