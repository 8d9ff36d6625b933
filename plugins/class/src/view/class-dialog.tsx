import './class.css';
import { useEffect, useState } from 'react';
import { openSceneByRef, startPresenting } from '#page/api/scene.ts';
import { getPageBaseUrl, QrCode } from '#page/api/sharing.ts';
import { closeDialog, isPresentationMode, openDialog, useAppState, useFeatureTexts } from '#page/api/state.ts';
import { Button, CheckboxField, ModalDialog, openPrintDialog, ValidationErrorList } from '#page/api/ui.ts';
import { beginClass, updateClassroomState, useClassroomStore } from '../state/class-store.ts';
import { canClassPlayServers, isClassPlayingServers } from '../state/group-decisions.ts';
import { endClass, getSelectedJoinUrl, listJoinUrls } from '../state/server-sync.ts';
import { getClassTexts } from '../texts/index.ts';
import { PrintableAnswerCards } from './cards.tsx';

/** Dialog for starting and ending a class that uses phones or answer cards. */
export default function ClassDialog() {
  const { theClass: messages, menus } = useFeatureTexts(getClassTexts);
  const isOn = useClassroomStore(({ salt }) => salt !== null);
  const isPresenting = useAppState(isPresentationMode);

  const enterMode = (mode: 'presentation' | 'speaker'): void => {
    closeDialog();
    startPresenting(mode);
  };

  return (
    <ModalDialog title={messages.title} wide>
      <p className="window-note">{messages.about}</p>
      <PhonesSection />
      <CardsSection />
      <ServersSection />
      {isOn && (
        <footer>
          <Button variant="secondary" onClick={endClass}>
            {messages.end}
          </Button>
          {!isPresenting && (
            <Button variant="secondary" onClick={() => enterMode('speaker')}>
              {menus.speaker}
            </Button>
          )}
          {!isPresenting && (
            <Button variant="primary" onClick={() => enterMode('presentation')}>
              {menus.present}
            </Button>
          )}
        </footer>
      )}
    </ModalDialog>
  );
}

/** Troubleshooting hints appear if no phone has joined after this time. Joining normally takes seconds. */
const TROUBLESHOOTING_DELAY_MS = 20_000;

/**
 * Shows the join code, its QR code and the number of connected phones, in the dialog or enlarged in presentation mode.
 */
export function JoinInstructions() {
  const { theClass: messages, embed } = useFeatureTexts(getClassTexts);
  const classState = useClassroomStore((all) => all);
  const [hasWaited, setHasWaited] = useState(false);

  useEffect(() => {
    const timer = setTimeout(() => setHasWaited(true), TROUBLESHOOTING_DELAY_MS);
    return () => clearTimeout(timer);
  }, []);

  const { server, hasPhoneArrived } = classState;
  const address = getSelectedJoinUrl(classState);
  if (server === null) return null;
  return (
    <span className="class-invitation">
      {address !== null && <QrCode url={address + server.code} label={embed.qrImage(address + server.code)} />}
      <span>
        <strong>{messages.named(server.code)}</strong>
        <span>{address === null ? messages.noNetwork : messages.orType(address.replace(/\/$/, ''), server.code)}</span>
        <b role="status">{hasPhoneArrived ? messages.here(server.phones) : messages.nobody}</b>
        {!hasPhoneArrived && address !== null && (
          <small>
            {messages.tryOwn} {hasWaited && messages.nextWays}
          </small>
        )}
      </span>
    </span>
  );
}

function PhonesSection() {
  const messages = useFeatureTexts(getClassTexts).theClass;
  const classState = useClassroomStore((all) => all);
  const { key, server, problem } = classState;
  const addresses = listJoinUrls(classState);

  return (
    <section>
      <h3>{messages.phones}</h3>
      <ValidationErrorList problems={problem === null ? [] : [messages[problem]]} />
      {server === null ? (
        <>
          <p className="window-note">{messages.phonesAbout}</p>
          <Button variant="secondary" disabled={key !== null} onClick={() => beginClass(true)}>
            {key === null ? messages.open : messages.opening}
          </Button>
        </>
      ) : (
        <>
          <JoinInstructions />
          {addresses.length > 1 && (
            <label className="field">
              {messages.address}
              <select
                value={getSelectedJoinUrl(classState) ?? ''}
                onChange={({ target }) => updateClassroomState({ chosenAddress: target.value })}
              >
                {addresses.map((address) => (
                  <option key={address} translate="no">
                    {address}
                  </option>
                ))}
              </select>
            </label>
          )}
          <CheckboxField
            label={messages.door}
            checked={!classState.isDoorOpen}
            onChange={(isClosed) => updateClassroomState({ isDoorOpen: !isClosed })}
          />
          <p className="window-note">{messages.privacy}</p>
        </>
      )}
    </section>
  );
}

function CardsSection() {
  const messages = useFeatureTexts(getClassTexts).theClass;
  const isOn = useClassroomStore(({ salt }) => salt !== null);
  const { url, isPublic } = getPageBaseUrl();
  const link = `${url}#/scene/first-election?p=cards`;

  return (
    <section>
      <h3>{messages.cards}</h3>
      <p className="window-note">
        {messages.cardsAbout} {messages.pagesAbout}
      </p>
      <div className="share-row">
        {!isOn && (
          <Button variant="secondary" onClick={() => beginClass(false)}>
            {messages.count}
          </Button>
        )}
        <Button variant="secondary" onClick={() => openPrintDialog('cards')}>
          {messages.print}
        </Button>
        <Button variant="secondary" onClick={() => openPrintDialog('letters')}>
          {messages.printPages}
        </Button>
        {isPublic && (
          <Button
            variant="secondary"
            onClick={() => openDialog({ kind: 'code', url: link, title: messages.cardsLink })}
          >
            {messages.cardsLink}
          </Button>
        )}
      </div>
      <PrintableAnswerCards />
    </section>
  );
}

function ServersSection() {
  const messages = useFeatureTexts(getClassTexts).theClass;
  const classState = useClassroomStore((all) => all);
  const isPossible = useAppState(canClassPlayServers);
  const plays = useAppState((state) => isClassPlayingServers(state, classState));

  const choose = (wanted: boolean): void => {
    beginClass(false);
    updateClassroomState({ playsServers: wanted });
  };
  const openScene = async (): Promise<void> => {
    await openSceneByRef({ id: 'class-is-the-cluster', variant: null });
    choose(true);
  };

  return (
    <section>
      <h3>{messages.servers}</h3>
      <p className="window-note">{isPossible ? messages.playsAbout : messages.onlyRaft}</p>
      {isPossible && <CheckboxField label={messages.plays} checked={plays} onChange={choose} />}
      <Button variant="secondary" onClick={() => void openScene()}>
        {messages.openScene}
      </Button>
    </section>
  );
}
