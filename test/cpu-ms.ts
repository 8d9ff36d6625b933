/** How long the processor worked on it, in milliseconds. A clock would also count what other programs do meanwhile. */
export function measureCpuMs(work: () => void): number {
  const before = process.cpuUsage();
  work();
  return process.cpuUsage(before).user / 1000;
}
