DELETE FROM jobs WHERE status = 'done';
