/**
 * The mark of a northbound database that was rebuilt and lacks rows: a key of `NB_Global.external_ids`. The bundled ovn-northd waits until the
 * controller has removed it.
 */
export const unfilledKey = 'subnetes-unfilled';
