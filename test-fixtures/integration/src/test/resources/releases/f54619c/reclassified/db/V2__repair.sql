DELETE FROM ${stock};
UPDATE jobs SET worker = :me, lease_expires_at = :until WHERE id = :id AND lease_expires_at < :now;
