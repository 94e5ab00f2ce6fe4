/** Splits the bytes of a connection into OpenFlow messages (OpenFlow 1.3.5, 7.1.1). */

const HEADER_BYTES = 8;

/** Returns the memory for a message. */
export type Allocate = (length: number) => Buffer;

/** Returns a function that takes the next bytes. It copies them, so the caller may reuse their buffer. */
export function messageSplitter(
  onMessage: (message: Buffer) => void,
  allocate: Allocate = Buffer.allocUnsafe,
): (bytes: Buffer) => void {
  const header = Buffer.alloc(HEADER_BYTES);
  let target: Buffer = header;
  let filled = 0;
  return (bytes) => {
    for (let at = 0; at < bytes.length; ) {
      const copied = bytes.copy(target, filled, at);
      at += copied;
      filled += copied;
      if (target === header && filled === HEADER_BYTES) {
        target = allocate(Math.max(HEADER_BYTES, header.readUInt16BE(2)));
        header.copy(target);
      }
      if (filled < target.length) continue;
      const complete = target;
      [target, filled] = [header, 0];
      onMessage(complete);
    }
  };
}

/** Memory for a large answer that is read again and again. V8 would collect its whole heap after each few megabytes of new buffers. */
export class ReusedMemory {
  readonly #blocks: Buffer[] = [];

  /** Its messages overwrite those of the previous call. */
  allocator(): Allocate {
    let used = 0;
    return (length) => {
      this.#blocks[used] ??= Buffer.allocUnsafe(0xffff);
      return this.#blocks[used++]!.subarray(0, length);
    };
  }
}
