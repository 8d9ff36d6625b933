import { formatOperation } from '../../engine/cluster/command-text.ts';
import { type ClusterAction, isClientOrder, isEditOrder, type WireMessage } from '../../engine/cluster/types.ts';
import { NOMINAL_CLOCK_RATE_PPM } from '../../engine/simulation/clock.ts';
import { type Address, LEADER_PLACEHOLDER, type MessageRef } from '../../engine/simulation/types.ts';
import { fill, fillAny } from '../text.ts';
import type { Texts } from '../texts.ts';
import type { NameOf } from '../types.ts';
import { editText } from './edits.ts';
import { sidesText } from './scene.ts';
import { clockRate, nounOf, orderText, switchesText, timerText } from './words.ts';
import { ms, rangeText, written } from './written.ts';

/** What a user did, in the imperative: `crash S1`. A message is called by its number unless `wire` tells its kind. */
export function actionText(action: ClusterAction, nameOf: NameOf, texts: Texts, wire?: WireMessage): string {
  const name = (address: Address): string =>
    address === LEADER_PLACEHOLDER ? texts.actionTexts.leader : nameOf(address);
  if (action.do === 'tell') return toldText(action, name, texts);
  const changed = changeText(action, name, texts);
  if (changed !== null) return changed;
  if (action.do === 'decide') {
    const said = { server: name(action.message.to), message: messageText(action.message, name, texts) };
    return fill(action.answer ? texts.actionTexts.sayYes : texts.actionTexts.sayNo, said);
  }
  const values = {
    ...written(action, name),
    ...('message' in action && { message: messageText(action.message, name, texts, wire) }),
    ...('timer' in action && { timer: timerText(action.timer, { self: action.server, name, texts }) }),
    ...('groups' in action && { sides: sidesText(action.groups, { name, texts }) }),
    ...(action.do === 'setClock' && { rate: clockRate(action.ratePpm ?? NOMINAL_CLOCK_RATE_PPM, texts) }),
  };
  return fillAny(texts.actionTexts[action.do], values);
}

/** What changes at a server. Null for every other action. */
function changeText(action: ClusterAction, name: NameOf, texts: Texts): string | null {
  const { actionTexts } = texts;
  if (action.do === 'setDisk') {
    const server = name(action.server);
    if (action.speed === 'hangs') return fill(actionTexts.diskHangs, { server });
    if (action.speed === null) return fill(actionTexts.diskWorks, { server });
    return fill(actionTexts.setDisk, { server, duration: rangeText(action.speed) });
  }
  if (action.do === 'setSwitches') {
    const switches = switchesText(action.switches, texts);
    return fill(actionTexts.setSwitches, { server: name(action.server), switches });
  }
  if (action.do !== 'setClock' || action.jumpUs === undefined) return null;
  const values = { server: name(action.server), duration: ms(Math.abs(action.jumpUs)) };
  return fill(action.jumpUs > 0 ? actionTexts.clockForward : actionTexts.clockBack, values);
}

function messageText({ from, to, ordinal, copy }: MessageRef, name: NameOf, texts: Texts, wire?: WireMessage): string {
  const { actionTexts, menus } = texts;
  if (wire !== undefined) return menus.message(nounOf(wire, texts), name(from), name(to));
  const values = { ordinal, copy, from: name(from), to: name(to) };
  return fill(copy === 0 ? actionTexts.message : actionTexts.duplicateMessage, values);
}

function toldText({ address, order }: Extract<ClusterAction, { do: 'tell' }>, name: NameOf, texts: Texts): string {
  const { actionTexts } = texts;
  const server = name(address);
  if (isEditOrder(order)) return fill(actionTexts.edit, { server, edit: editText(order.edit, { name, texts }) });
  if (!isClientOrder(order)) return fill(actionTexts.order, { server, order: orderText(order, { name, texts }) });
  const operation = formatOperation(order.operation);
  return order.server === null
    ? fill(actionTexts.command, { server, operation })
    : fill(actionTexts.commandTo, { server, operation, to: name(order.server) });
}
