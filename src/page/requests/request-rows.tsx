import { memo } from 'react';
import type { RequestInput } from '#picture/requests/request-row.ts';
import { drawRequests } from '#picture/requests/request-table.ts';
import { SvgMarks } from '#picture/svg/drawing.tsx';
import { openAllRequests } from '../commands/client-commands.ts';
import { ariaRoleProps } from '../input/pointing.ts';
import { DrawnButton, RequestButton } from './request-button.tsx';

interface Props extends RequestInput {
  readonly width: number;
  readonly limit: number;
}

/** The requests below the logs. They are part of the table's drawing. */
export default memo(function RequestRows({ width, limit, ...input }: Props) {
  const { marks, rows, link } = drawRequests(input, width, limit, true);
  if (rows.length === 0) return null;

  return (
    <g className="request-rows" {...ariaRoleProps('group', input.texts.requests.title)}>
      {rows.map((request) => (
        <RequestButton key={request.row.sentStep} request={request} />
      ))}
      <g pointerEvents="none">
        <SvgMarks marks={marks} />
      </g>
      {link !== null && (
        <DrawnButton label={link.label} box={link.box} aria-haspopup="dialog" onPress={openAllRequests}>
          <SvgMarks marks={[link.mark]} />
        </DrawnButton>
      )}
    </g>
  );
});
