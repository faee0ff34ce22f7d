" After `:compiler mesosc`, `:make` runs `mesosc check` on the current file.
if exists('current_compiler')
  finish
endif
let current_compiler = 'mesosc'

let s:save_cpo = &cpo
set cpo&vim
CompilerSet makeprg=mesosc\ check\ %:S
CompilerSet errorformat=%E%trror[%*[^]]]:\ %m,%W%tarning[%*[^]]]:\ %m,%totice[%*[^]]]:\ %m\ (%f:%l:%c),%Z\ %#┌─\ %f:%l:%c,%-G%.%#
let &cpo = s:save_cpo
unlet s:save_cpo
