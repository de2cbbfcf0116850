-- Makes a stopped HTTP or SMTP sink skip the events whose IDs are in the file wrong-ids.txt, by recording them as sent.
-- The runbook's page on dead letters has the steps. Pass the sink's delivery.consumer to psql with -v consumer=NAME.
--
-- With event.id.type=text, replace uuid with text.
-- On MySQL and MariaDB, insert the same rows with your own client: a UUID in lower case with dashes, and timestamps in UTC.
create temporary table wrong (id uuid);
\copy wrong from wrong-ids.txt
insert into deliveries (consumer, event_id, status, attempt, claim, lease_until, updated_at)
select :'consumer', id, 'sent', 0, gen_random_uuid(), now(), now() from wrong group by id
on conflict (consumer, event_id) do update set status = 'sent', request = null, updated_at = now()
where deliveries.status <> 'sent';
