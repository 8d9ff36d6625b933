import { createHealAllCommand, getRestartCommand, getSendCommand } from '../commands/bar-commands.ts';
import { suggestOperation } from '../commands/client-commands.ts';
import { Button } from '../controls/button.tsx';
import { useDisplayedStep } from '../hooks/displayed-step.ts';
import { type CommandContext, createCommandContext, isEnabled, type UiCommand } from '../store/command.ts';
import { appStore } from '../store/store.ts';
import type { Offer } from './situation.ts';

const COMMANDS: { readonly [O in Offer]: (context: CommandContext) => UiCommand } = {
  send: (context) => ({
    ...getSendCommand(context, suggestOperation(context.world, context.store.scenario.script), false),
    label: context.texts.narration.situation.send,
  }),
  restart: getRestartCommand,
  heal: createHealAllCommand,
};

/** The next move, inside the headline. It also resumes playback, so that its effect shows. */
export function OfferButton({ offer }: { readonly offer: Offer }) {
  const { world } = useDisplayedStep('controls');
  const command = COMMANDS[offer](createCommandContext(world, appStore.getState()));
  if (!isEnabled(command)) return null;
  return (
    <Button
      variant="quiet"
      className="headline-offer"
      onMouseDown={(event) => event.preventDefault()}
      onClick={() => {
        command.run();
        appStore.getState().play();
      }}
    >
      {command.label}
    </Button>
  );
}
