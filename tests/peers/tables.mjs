// Reads the files that table_sample wrote with DuckDB, and compares what they hold.
import { DuckDBInstance } from '@duckdb/node-api';

const connection = await (await DuckDBInstance.create(':memory:')).connect();
// Of 250,000 rows 250 have no value; the others are i / 4.
const all = (250000 * 249999) / 2;
const bad = 250 * 7 + (1000 * 250 * 249) / 2;
const expected = [250000n, 249750n, (all - bad) / 4, -249999n, 125000n,
  1763894773000000001n, 1763894773000000001n + 249999n * 250000000n].join(' ');
let failed = false;
for (const [file, read] of [
  ['sample.parquet', 'read_parquet'],
  ['sample.csv', 'read_csv'],
  ['sample.jsonl', 'read_json'],
]) {
  const sql = `SELECT count(*), count(value), sum(value)::DOUBLE, min(plant_ms),
    count(*) FILTER (sensor = 'Ma."flow", °C'), min(time_ns), max(time_ns) FROM ${read}('${file}')`;
  const found = (await connection.runAndReadAll(sql)).getRows()[0].join(' ');
  const ok = found === expected;
  failed ||= !ok;
  console.log(`${ok ? 'ok' : 'WRONG'}: ${file}: ${found}${ok ? '' : `, not ${expected}`}`);
}
const moments = (await connection.runAndReadAll(`SELECT typeof(any_value(time)),
  count(*) FILTER (epoch_ns(time) = time_ns) FROM read_parquet('sample.parquet')`)).getRows()[0];
const ok = moments.join(' ') === 'TIMESTAMPTZ_NS 250000';
console.log(`${ok ? 'ok' : 'WRONG'}: moments are ${moments.join(', ')} of them right`);
process.exit(failed || !ok ? 1 : 0);
