// Lets a test that covers many states say where it failed.

export async function checking(where, check) {
  try {
    return await check();
  } catch (cause) {
    throw new Error(`${where}: ${cause.stack}`, { cause });
  }
}
