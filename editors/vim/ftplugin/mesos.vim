" Editing options for cluster files: comments, keywords, and the indentation of `mesosc fmt`.
if exists('b:did_ftplugin')
  finish
endif
let b:did_ftplugin = 1

setlocal comments=s1:/*,mb:*,ex:*/,:#,://
setlocal commentstring=#\ %s
setlocal formatoptions-=t formatoptions+=croql
setlocal iskeyword+=-
setlocal expandtab shiftwidth=2 softtabstop=2

" The completion menu inserts a line break as a NUL character, which getline() returns as "\n".
function! s:SplitCompletion() abort
  let [first; rest] = split(getline('.'), '\r\?\n', 1)
  if empty(rest) | return | endif
  let after = strlen(getline('.')) - col('.')
  call setline('.', first)
  call append('.', rest)
  call cursor(line('.') + len(rest), strlen(rest[-1]) - after)
endfunction
augroup mesos_completion
  autocmd! * <buffer>
  autocmd CompleteDone <buffer> call s:SplitCompletion()
augroup END

let b:match_skip = 's:comment\|string'
let b:undo_ftplugin = 'setlocal comments< commentstring< formatoptions< iskeyword< expandtab< shiftwidth< softtabstop<'
      \ . '| unlet! b:match_skip | execute "autocmd! mesos_completion * <buffer>"'
