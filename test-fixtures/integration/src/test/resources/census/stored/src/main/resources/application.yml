statements:
  note:
    close: DELETE FROM note
  account:
    close: >
      DELETE FROM account WHERE balance = 0
