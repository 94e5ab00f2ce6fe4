rows: {}
reports:
  MirrorSession/t/look: nothing to say
