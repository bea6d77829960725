//! Creating, revoking and following invite links, and deciding on applicants.

use posthouse_crypto::{SealSecret, link_tag};
use posthouse_spec::card::JoinOutcome;
use posthouse_spec::invite_link::InviteLink;
use posthouse_spec::{Alias, Millis, RoomId};

use super::Client;
use super::rooms::{context_and_role, not_allowed, usable_room};
use crate::clock;
use crate::error::ClientError;
use crate::model::invite_link::{Applicant, Join, JoinState, LinkFault, LinkTerms, MAX_LINKS, RoomLink};
use crate::model::room_change::{ChangeState, ChangeStatus, RoomChange};
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::{link_applicants, shared_links};
use crate::vault::account::owner::Owner;
use crate::vault::people::contacts;
use crate::vault::rooms::applicants::{ApplicantRow, ApplicantState};
use crate::vault::rooms::invite_links::LinkRow;
use crate::vault::rooms::joins::JoinRow;
use crate::vault::rooms::{applicants, invite_links, joins, room};

/// Milliseconds in a day.
const DAY: u64 = 24 * 60 * 60 * 1000;

impl Client {
    /// Creates an invite link to a room. Each device of the account admits the people who follow
    /// it, while a sync runs.
    ///
    /// # Errors
    /// There is no such room, it is closed, the role does not permit adding members, there are too
    /// many links, or the vault cannot be written.
    pub async fn create_link(&self, room: &RoomId, terms: LinkTerms) -> Result<RoomLink, ClientError> {
        self.store_link(room, terms, false).await
    }

    /// Creates a link. `listed` means that it is for the directory.
    pub(super) async fn store_link(
        &self,
        room: &RoomId,
        terms: LinkTerms,
        listed: bool,
    ) -> Result<RoomLink, ClientError> {
        let mut tx = ClientTx::begin(&self.0).await?;
        let row = usable_room(&mut tx, room)?;
        let (context, role) = context_and_role(&mut tx, &row)?;
        if role < context.policy.add {
            return Err(not_allowed("add people", context.policy.add, role));
        }
        let links = invite_links::all(tx.vault.db()?)?;
        if links.iter().filter(|link| !link.revoked).count() >= MAX_LINKS {
            return Err(LinkFault::TooMany.into());
        }
        let now = tx.now;
        let mut link = LinkRow {
            id: 0,
            room: row.room,
            secret: SealSecret::generate(&mut rand::rng()),
            approve: terms.approve,
            uses: terms.uses,
            used: 0,
            expires: terms.days.map(|days| now.after(days.saturating_mul(DAY))),
            revoked: false,
            record: format!("{}{:032x}", shared_links::PREFIX, rand::random::<u128>()),
            is_adopted: false,
            is_doubted: false,
            head: Some(self.0.owner.account.now().head()),
        };
        link.id = shared_links::create(&mut tx, &link, listed)?;
        tx.commit().await?;
        self.share_changes();
        Ok(shown(&self.0.owner, &link, room))
    }

    /// Returns this account's active links to a room, newest first.
    ///
    /// # Errors
    /// The vault cannot be read.
    pub async fn links(&self, room: &RoomId) -> Result<Vec<RoomLink>, ClientError> {
        let mut reader = self.0.vault.read().await?;
        let (links, rooms) = (invite_links::all(reader.db()?)?, room::of_group(reader.db()?, room)?);
        let here = links.iter().filter(|link| rooms.contains(&link.room) && !link.revoked);
        Ok(here.map(|link| shown(&self.0.owner, link, room)).collect())
    }

    /// Revokes a link. `named` is the link itself or its number.
    ///
    /// # Errors
    /// The room has no such link, or the vault cannot be written.
    pub async fn revoke_link(&self, room: &RoomId, named: &str) -> Result<RoomLink, ClientError> {
        // The link may have a former address of the account.
        let key = |link: &str| link.trim().parse::<InviteLink>().ok().map(|link| link.key);
        let meant = |link: &RoomLink| key(&link.link) == key(named) || link.id.to_string() == named;
        let found = self.links(room).await?.into_iter().find(meant);
        let found = found.ok_or_else(|| LinkFault::Unknown(named.to_owned()))?;
        let mut tx = self.0.vault.begin().await?;
        invite_links::revoke(tx.db()?, found.id, clock::now())?;
        tx.commit().await?;
        self.share_changes();
        Ok(RoomLink { revoked: true, ..found })
    }

    /// Returns the people who wait to be admitted through a link of this account, in order of
    /// arrival.
    ///
    /// # Errors
    /// The vault cannot be read.
    pub async fn applicants(&self, room: &RoomId) -> Result<Vec<Applicant>, ClientError> {
        let mut tx = ClientTx::begin(&self.0).await?;
        let room = &room::current_id(tx.vault.db()?, room)?;
        let mut shown = Vec::new();
        for applicant in applicants::in_state(tx.vault.db()?, ApplicantState::Asking)? {
            if applicant.room == *room {
                shown.push(link_applicants::shown(&mut tx, &applicant)?);
            }
        }
        tx.commit().await?;
        Ok(shown)
    }

    /// Admits an applicant. The result is reported like that of every change of a room.
    ///
    /// # Errors
    /// The person has not asked, the room is closed, the role does not permit adding members, or
    /// the vault cannot be written.
    pub async fn admit(&self, room: &RoomId, alias: &Alias) -> Result<ChangeStatus, ClientError> {
        let mut tx = ClientTx::begin(&self.0).await?;
        let row = usable_room(&mut tx, room)?;
        let (context, role) = context_and_role(&mut tx, &row)?;
        if role < context.policy.add {
            return Err(not_allowed("add people", context.policy.add, role));
        }
        let applicant = asking(&mut tx, room, alias)?;
        let id = link_applicants::let_in(&mut tx, applicant)?;
        self.finish(tx).await?;
        let change = RoomChange::Add { alias: alias.clone() };
        Ok(ChangeStatus { id, room: *room, change, state: ChangeState::Waiting, reason: None })
    }

    /// Refuses an applicant and notifies them. They may ask again, unless they are banned or
    /// blocked.
    ///
    /// # Errors
    /// The person has not asked, or the vault cannot be written.
    pub async fn refuse(&self, room: &RoomId, alias: &Alias) -> Result<Applicant, ClientError> {
        let mut tx = ClientTx::begin(&self.0).await?;
        let applicant = asking(&mut tx, room, alias)?;
        let shown = link_applicants::shown(&mut tx, &applicant)?;
        link_applicants::reject(&mut tx, applicant, JoinOutcome::Refused)?;
        self.finish(tx).await?;
        Ok(shown)
    }

    /// Follows an invite link. The next sync asks the maker of the link, whose device answers when
    /// it is online. A repeated call returns the current state, and asks again if the state was
    /// final.
    ///
    /// # Errors
    /// The text is not an invite link, the link is from this account, this account is already a
    /// member, or the vault cannot be written.
    pub async fn join(&self, link: &str) -> Result<Join, ClientError> {
        self.0.enrolled()?;
        let link: InviteLink = link.parse().map_err(|_| LinkFault::BadLink)?;
        if link.maker == self.0.owner.alias {
            return Err(LinkFault::OwnLink.into());
        }
        let mut tx = ClientTx::begin(&self.0).await?;
        if let Some(room) = leads_to(&mut tx, &link)? {
            return Err(LinkFault::Member(room).into());
        }
        let before = joins::find(tx.vault.db()?, &link.key)?;
        if let Some(before) = before.filter(|before| !before.state.is_over() && before.maker == link.maker) {
            self.finish(tx).await?;
            return Ok(before.shown());
        }
        let join = JoinRow {
            link: link.key,
            maker: link.maker,
            tag: link.tag,
            secret: SealSecret::generate(&mut rand::rng()),
            asked: tx.now,
            again: Millis(0),
            state: JoinState::Asking,
            outcome: None,
            reason: None,
            room: None,
        };
        joins::put(tx.vault.db()?, &join)?;
        self.finish(tx).await?;
        Ok(join.shown())
    }
}

/// Returns the room of a link if this account is a member.
fn leads_to(tx: &mut ClientTx<'_>, link: &InviteLink) -> Result<Option<RoomId>, ClientError> {
    let Some(maker) = contacts::by_alias(tx.vault.db()?, &link.maker)? else { return Ok(None) };
    let maker = maker.account.id();
    let rooms = room::list(tx.vault.db()?)?;
    for group in rooms.iter().map(|listed| &listed.row).filter(|room| room.is_in_use()).collect::<Vec<_>>() {
        if room::of_group(tx.vault.db()?, &group.room)?.iter().any(|room| link_tag(&maker, room) == link.tag)
        {
            return Ok(Some(group.room));
        }
    }
    Ok(None)
}

fn asking(tx: &mut ClientTx<'_>, room: &RoomId, alias: &Alias) -> Result<ApplicantRow, ClientError> {
    let room = &room::current_id(tx.vault.db()?, room)?;
    let asking = applicants::in_state(tx.vault.db()?, ApplicantState::Asking)?;
    let found = asking.into_iter().find(|applicant| applicant.room == *room && applicant.alias == *alias);
    Ok(found.ok_or_else(|| LinkFault::NoApplicant(alias.clone()))?)
}

fn shown(owner: &Owner, link: &LinkRow, chat: &RoomId) -> RoomLink {
    let text = InviteLink {
        maker: owner.alias.clone(),
        key: link.secret.public(),
        tag: link_tag(&owner.account.id(), &link.room),
    };
    RoomLink {
        id: link.id,
        room: *chat,
        link: text.to_string(),
        approve: link.needs_approval(&owner.account.now()),
        uses: link.uses,
        used: link.used,
        expires: link.expires,
        revoked: link.revoked,
    }
}
