/** Unpacks the body of an answer. The API server knows gzip only, and so does client-go. */
import { pipeline, type Readable } from 'node:stream';
import { promisify } from 'node:util';
import { constants, createGunzip, gunzip } from 'node:zlib';

const gunzipAsync = promisify(gunzip);

/** The body arrived, but its encoding is unknown or its bytes are damaged. */
export class EncodingError extends Error {}

/** @param encoding the header `Content-Encoding` @throws EncodingError */
export async function unpacked(body: Buffer, encoding: string | undefined): Promise<Buffer> {
  if (!isGzip(encoding)) return body;
  return gunzipAsync(body).catch((error: unknown) => {
    throw explained(error);
  });
}

/** The same for a body that is still coming. A watch is a series of gzip members, and each event is handed out as soon as it has arrived. */
export async function* unpackedChunks(body: Readable, encoding: string | undefined): AsyncGenerator<Buffer> {
  // An end in the middle of a member cuts off an event, which is no error in a plain watch either.
  const unpacker = isGzip(encoding) ? createGunzip({ finishFlush: constants.Z_SYNC_FLUSH }) : undefined;
  try {
    // An error of the body destroys the unpacker, and so ends the iteration.
    yield* unpacker ? pipeline(body, unpacker, () => {}) : body;
  } catch (error) {
    throw explained(error);
  }
}

function isGzip(encoding = ''): boolean {
  const name = encoding.trim().toLowerCase();
  if (name === '' || name === 'identity') return false;
  if (name === 'gzip' || name === 'x-gzip') return true;
  throw new EncodingError(
    `the answer has the Content-Encoding ${JSON.stringify(encoding)}, which was not asked for: check the proxies in front of the API server`,
  );
}

function explained(error: unknown): unknown {
  const { code = '', message } = error as NodeJS.ErrnoException;
  return code.startsWith('Z_') ? new EncodingError(`the answer is not valid gzip: ${message}`) : error;
}
