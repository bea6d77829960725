// Generated from the relay's openapi.json by:
// POSTHOUSE_WRITE_DOCS=1 cargo test -p posthouse-desktop --test browser administrator

export interface Routes {
  'DELETE /accounts/{name}': {request: {path: {name: string}}; result: DeletionResult};
  'DELETE /accounts/{name}/suspension': {request: {path: {name: string}}; result: AccountSummary};
  'DELETE /invites/{id}': {request: {path: {id: string}}; result: InviteSummary};
  'DELETE /notices/{id}': {request: {path: {id: number}}; result: unknown};
  'DELETE /peers/{domain}/rule': {request: {path: {domain: string}}; result: RuleChange};
  'GET /accounts': {request: {query?: {search?: string; after?: string; limit?: number}}; result: AccountSummary[]};
  'GET /alarms': {request: Record<string, never>; result: Alarm[]};
  'GET /invites': {request: Record<string, never>; result: InviteSummary[]};
  'GET /log': {request: {query?: {limit?: number}}; result: LogEntry[]};
  'GET /notices': {request: Record<string, never>; result: NoticeSummary[]};
  'GET /peers': {request: Record<string, never>; result: PeerSummary[]};
  'GET /reports': {request: {query?: {closed?: boolean}}; result: ReportSummary[]};
  'GET /statistics': {request: Record<string, never>; result: Statistics};
  'GET /token': {request: Record<string, never>; result: TokenSummary};
  'POST /invites': {request: {body: NewInviteRequest}; result: NewInvite};
  'POST /notices': {request: {body: NewNotice}; result: NoticeSummary};
  'POST /reports/{id}/close': {request: {path: {id: number}}; result: unknown};
  'PUT /accounts/{name}/quota': {request: {path: {name: string}; body: QuotaRequest}; result: AccountSummary};
  'PUT /accounts/{name}/suspension': {request: {path: {name: string}; body: SuspensionRequest}; result: AccountSummary};
  'PUT /peers/{domain}/rule': {request: {path: {domain: string}; body: NewRule}; result: RuleChange};
}

export type AccountSummary = {
  account: string;
  active?: number | null;
  alias: string;
  created: number;
  deleted?: DeletionInfo | null;
  devices: number;
  files_bytes?: number;
  files_quota?: number | null;
  moved_to?: string | null;
  rooms: number;
  suspended?: SuspensionInfo | null;
  waiting: number;
};

export type Alarm = {fix: string; what: string};

export type DeletionInfo = {at: number; by: string};

export type DeletionResult = AccountSummary & {copies?: string[]};

export type InviteSummary = {created: number; expires: number; id: string; note?: string | null; uses_left: number};

export type LaneBacklog = {class: string; items: number; oldest_ms?: number | null};

export type LogEntry = {
  at: number;
  detail?: string | null;
  done: boolean;
  request: string;
  unfinished?: boolean;
  who: string;
};

export type Millis = number;

export type NewInvite = InviteSummary & {link: string; token: string};

export type NewInviteRequest = {expires_days?: number; note?: string | null; uses?: number};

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

export type RuleChange = {
  domain: string;
  permitted: boolean;
  policy: string;
  rule?: OperatorRule | null;
  waiting: number;
};

export type Scope = 'read' | 'write';

export type Statistics = {
  accounts: number;
  active_day: number;
  active_month: number;
  active_week: number;
  cached_bytes: number;
  connected?: number | null;
  devices: number;
  domain: string;
  files_bytes: number;
  files_quota: number;
  free_bytes?: number | null;
  last_backup?: number | null;
  rooms: number;
  suspended: number;
  version: string;
  waiting: number;
};

export type SuspensionInfo = {reason?: string | null; since: number};

export type SuspensionRequest = {reason?: string | null};

export type TokenSummary = {created: number; expires?: number | null; name: string; scope: Scope};
