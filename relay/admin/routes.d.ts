// Generated from the relay's openapi.json by:
// POSTHOUSE_WRITE_DOCS=1 cargo test -p posthouse-desktop --test browser administrator

export interface Routes {
  'DELETE /accounts/{name}': {request: {path: {name: string}}; result: DeletionResult};
  'DELETE /accounts/{name}/suspension': {request: {path: {name: string}}; result: AccountSummary};
  'DELETE /invites/{id}': {request: {path: {id: string}}; result: InviteSummary};
  'DELETE /notices/{id}': {request: {path: {id: number}}; result: unknown};
  'DELETE /peers/{domain}/rule': {request: {path: {domain: string}}; result: RuleChange};
  'DELETE /people/{id}': {request: {path: {id: string}}; result: PersonSummary};
  'DELETE /rooms/{id}/closure': {request: {path: {id: string}}; result: unknown};
  'DELETE /teams/{id}': {request: {path: {id: string}}; result: TeamSummary};
  'GET /accounts': {request: {query?: {search?: string; after?: string; limit?: number}}; result: AccountSummary[]};
  'GET /accounts/{name}': {request: {path: {name: string}}; result: AccountDetail};
  'GET /alarms': {request: Record<string, never>; result: Alarm[]};
  'GET /invites': {request: Record<string, never>; result: InviteSummary[]};
  'GET /log': {request: {query?: {limit?: number}}; result: LogEntry[]};
  'GET /notices': {request: Record<string, never>; result: NoticeSummary[]};
  'GET /peers': {request: Record<string, never>; result: PeerSummary[]};
  'GET /people': {
    request: {query?: {search?: string; after?: string; limit?: number; team?: string; held?: boolean}};
    result: PersonSummary[];
  };
  'GET /people/{id}': {request: {path: {id: string}}; result: PersonSummary};
  'GET /reports': {request: {query?: {closed?: boolean}}; result: ReportSummary[]};
  'GET /rooms': {request: Record<string, never>; result: RoomSummary[]};
  'GET /statistics': {request: Record<string, never>; result: Statistics};
  'GET /teams': {request: Record<string, never>; result: TeamSummary[]};
  'GET /token': {request: Record<string, never>; result: TokenSummary};
  'PATCH /accounts/{name}/devices': {request: {path: {name: string}; body: DeviceAccess}; result: AccountDetail};
  'PATCH /people/{id}': {request: {path: {id: string}; body: PersonChange}; result: PersonSummary};
  'PATCH /teams/{id}': {request: {path: {id: string}; body: TeamChange}; result: TeamSummary};
  'POST /accounts/{name}/release': {request: {path: {name: string}}; result: PersonSummary};
  'POST /deactivations': {request: {body: HeldDecision}; result: PersonSummary[]};
  'POST /imports': {request: {body: ImportRequest}; result: ImportReport};
  'POST /invites': {request: {body: NewInviteRequest}; result: NewInvite};
  'POST /notices': {request: {body: NewNotice}; result: NoticeSummary};
  'POST /people': {request: {body: PersonChange}; result: PersonSummary};
  'POST /people/{id}/invite': {request: {path: {id: string}}; result: PersonSummary};
  'POST /people/{id}/mail': {request: {path: {id: string}; body: MailRequest}; result: SentMail};
  'POST /reports/{id}/close': {request: {path: {id: number}}; result: unknown};
  'POST /teams': {request: {body: TeamChange}; result: TeamSummary};
  'PUT /accounts/{name}/quota': {request: {path: {name: string}; body: QuotaRequest}; result: AccountSummary};
  'PUT /accounts/{name}/suspension': {request: {path: {name: string}; body: SuspensionRequest}; result: AccountSummary};
  'PUT /peers/{domain}/rule': {request: {path: {domain: string}; body: NewRule}; result: RuleChange};
  'PUT /rooms/{id}/closure': {request: {path: {id: string}}; result: unknown};
}

export type AccountDetail = AccountSummary & {each: DeviceSummary[]};

export type AccountSummary = {
  account: string;
  active?: number | null;
  alias: string;
  bot?: boolean;
  created: number;
  deleted?: DeletionInfo | null;
  devices: number;
  files_bytes?: number;
  files_quota?: number | null;
  full_name?: string;
  guest_until?: number | null;
  moved_to?: string | null;
  rooms: number;
  sign_in?: string | null;
  suspended?: SuspensionInfo | null;
  teams?: string[];
  waiting: number | null;
};

export type Alarm = {fix: string; what: string};

export type DeletionInfo = {at: number; by: string};

export type DeletionResult = AccountSummary & {copies?: string[]};

export type DeviceAccess = {device: string; shut_out: boolean};

export type DeviceSummary = {
  bytes: number | null;
  connected?: boolean | null;
  device: string;
  last_used?: number | null;
  linked?: number | null;
  linked_by?: string | null;
  shut_out?: boolean;
  waiting: number | null;
  waits_to_be_let_in?: boolean;
};

export type ForkSummary = {commit: string; epoch: number; found: number; proven: boolean; relay: string};

export type HeldDecision = {confirm: boolean};

export type ImportReport = {
  applied: boolean;
  guessed_encoding?: string | null;
  ignored_columns: string[];
  invited: number;
  invited_before: number;
  links_csv: string;
  new_teams: string[];
  rows: ImportedRow[];
  sheet?: string | null;
};

export type ImportRequest = {apply?: boolean; encoding?: string | null; file: string; new_links?: boolean};

export type ImportedRow = {
  alias: string;
  full_name: string;
  line: number;
  link?: string | null;
  outcome: RowOutcome;
  remark?: string | null;
  sign_in?: string | null;
  teams: string[];
};

export type InviteSummary = {
  created: number;
  expires: number;
  guest_days?: number | null;
  id: string;
  note?: string | null;
  person?: string | null;
  teams?: string[];
  uses_left: number;
};

export type LaneBacklog = {class: string; items: number; oldest_ms?: number | null};

export type LogEntry = {
  at: number;
  detail?: string | null;
  done: boolean;
  request: string;
  unfinished?: boolean;
  who: string;
};

export type MailRequest = {link?: string | null; to?: string | null};

export type Millis = number;

export type NewInvite = InviteSummary & {link: string; token: string};

export type NewInviteRequest = {
  expires_days?: number;
  guest_days?: number | null;
  note?: string | null;
  teams?: string[];
  uses?: number;
};

export type NewNotice = {days?: number | null; text: string; to?: string | null};

export type NewRule = {rule: string};

export type NoticeSummary = {created: number; expires: number; id: number; text: string; to?: string | null};

export type OperatorRule = {rule: string; since: number};

export type PeerState =
  | {address: string; called: string; is: 'connected'; via: string}
  | {is: 'waiting'; until: number}
  | {is: 'denied'}
  | {is: 'cut-off'; until: number}
  | {is: 'idle'}
  | {is: 'not-running'};

export type PeerSummary = {
  backlog: LaneBacklog[];
  domain: string;
  last_error?: string | null;
  rule?: OperatorRule | null;
  state: PeerState;
};

export type PersonChange = {
  bot?: boolean | null;
  full_name?: string | null;
  guest_days?: number | null;
  listed?: boolean | null;
  name?: string | null;
  sign_in?: string | null;
  teams?: string[] | null;
};

export type PersonSummary = {
  account?: string | null;
  alias: string;
  bot?: boolean;
  deactivated?: number | null;
  former_aliases?: string[];
  full_name: string;
  guest_until?: number | null;
  held: boolean;
  id: string;
  invited_until?: number | null;
  link?: string | null;
  listed: boolean;
  mailed?: number | null;
  moved_to?: string | null;
  next_alias?: string | null;
  scim: boolean;
  sign_in?: string | null;
  suspended?: number | null;
  teams: string[];
};

export type QuotaRequest = {files_quota?: number | null};

export type ReportSummary = {
  about?: string | null;
  about_account: string;
  by?: string | null;
  closed?: number | null;
  created: number;
  id: number;
  messages: ReportedMessage[];
  why?: string | null;
};

export type ReportedMessage = {at: Millis; text: string};

export type RoomSummary = {
  closed?: boolean;
  devices: number;
  epoch: number;
  forks: ForkSummary[];
  hub: string;
  kind: string;
  relays: string[];
  room: string;
};

export type RowOutcome = 'new' | 'changed' | 'unchanged' | 'duplicate' | 'skipped';

export type RuleChange = {
  domain: string;
  permitted: boolean;
  policy: string;
  rule?: OperatorRule | null;
  waiting: number;
};

export type Scope = 'read' | 'write' | 'scim';

export type SentMail = {alias: string; expires: number; to: string};

export type Statistics = {
  accounts: number;
  active_day: number;
  active_month: number;
  active_week: number;
  cached_bytes: number;
  connected?: number | null;
  devices: number;
  directory?: boolean;
  domain: string;
  files_bytes: number;
  files_quota: number;
  free_bytes?: number | null;
  last_backup?: number | null;
  mail?: boolean;
  rooms: number;
  suspended: number;
  version: string;
  waiting: number | null;
};

export type SuspensionInfo = {reason?: string | null; since: number};

export type SuspensionRequest = {reason?: string | null};

export type TeamChange = {add?: string[]; name?: string | null; remove?: string[]};

export type TeamSummary = {id: string; name: string; scim: boolean; size: number};

export type TokenSummary = {created: number; expires?: number | null; name: string; scope: Scope};
