// The type of a dashboard in connect-configs: Grafana's own types, with the fields that each of our panels must have. The options of
// a panel depend on its type.
import type { Dashboard, Panel, RowPanel } from '@grafana/schema';
import type {
  FieldConfig as TimeSeriesField,
  Options as TimeSeriesOptions,
} from './node_modules/@grafana/schema/dist/types/raw/composable/timeseries/panelcfg/x/types.gen';
import type { Options as StatOptions } from './node_modules/@grafana/schema/dist/types/raw/composable/stat/panelcfg/x/types.gen';
import type { Options as TableOptions } from './node_modules/@grafana/schema/dist/types/raw/composable/table/panelcfg/x/types.gen';

// JSON contains the values of an enum as strings, but Grafana's types have its members
type Plain<T> = T extends string
  ? `${T}`
  : T extends (infer Item)[]
    ? Plain<Item>[]
    : T extends object
      ? { [Key in keyof T]: Plain<T[Key]> }
      : T;

// the package has no type for queries to the Prometheus data source
interface Query {
  refId: string;
  datasource: { type: 'prometheus'; uid: string };
  expr: string;
  legendFormat: string;
  editorMode: 'code';
  range: boolean;
  instant?: true;
  format?: 'table';
}

type Defaults = Omit<NonNullable<Panel['fieldConfig']>['defaults'], 'custom'>;
type Overrides = NonNullable<Panel['fieldConfig']>['overrides'];

type Kind<Type extends string, Options, Field> = Omit<Panel, 'type' | 'options' | 'fieldConfig' | 'targets'> & {
  type: Type;
  title: string;
  description: string;
  options: Options;
  targets: Query[];
  fieldConfig: { defaults: Defaults & { unit: string; noValue: string; custom?: Field }; overrides: Overrides };
};

type OurPanel =
  | Kind<'timeseries', TimeSeriesOptions, TimeSeriesField>
  | Kind<'stat', StatOptions, never>
  | Kind<'table', TableOptions, never>;

// A collapsed row contains its panels.
type OurRow = Omit<RowPanel, 'type' | 'panels'> & { type: 'row'; panels: OurPanel[] };

export type OurDashboard = Plain<Omit<Dashboard, 'panels'> & { panels: (OurPanel | OurRow)[] }>;
