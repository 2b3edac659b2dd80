UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = :id AND status = 'ready';
