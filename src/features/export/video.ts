import {
  BufferTarget,
  CanvasSource,
  getFirstEncodableVideoCodec,
  Mp4OutputFormat,
  Output,
  Quality,
  WebMOutputFormat,
} from 'mediabunny';
import type { AnimationEncoder, AnimationFrameFormat } from './recorder.ts';

export const VIDEO_FRAME_FORMAT: AnimationFrameFormat = { perSecond: 25, width: 1280 };

/** The codecs that players support for each container, the most common first. */
const CONTAINERS = {
  mp4: { type: 'video/mp4', codecs: ['avc'], format: () => new Mp4OutputFormat() },
  webm: { type: 'video/webm', codecs: ['vp9', 'vp8', 'av1'], format: () => new WebMOutputFormat() },
} as const;
export type VideoContainerFormat = keyof typeof CONTAINERS;

/** Creates a video encoder for this canvas, or returns null if the browser cannot encode this format. */
export async function createVideoEncoder(
  kind: VideoContainerFormat,
  canvas: HTMLCanvasElement,
): Promise<AnimationEncoder | null> {
  const { type, codecs, format } = CONTAINERS[kind];
  const { width, height } = canvas;
  const codec = 'VideoEncoder' in window ? await getFirstEncodableVideoCodec([...codecs], { width, height }) : null;
  if (codec === null) return null;

  const target = new BufferTarget();
  const output = new Output({ format: format(), target });
  const source = new CanvasSource(canvas, { codec, quality: new Quality('high') });
  output.addVideoTrack(source, { frameRate: VIDEO_FRAME_FORMAT.perSecond });
  await output.start();

  return {
    add: (frame) => source.add(frame / VIDEO_FRAME_FORMAT.perSecond, 1 / VIDEO_FRAME_FORMAT.perSecond),
    finish: async () => {
      await output.finalize();
      return new Blob([target.buffer ?? new ArrayBuffer()], { type });
    },
    drop: () => output.cancel(),
  };
}
